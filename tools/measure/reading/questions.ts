/** The questions that a reader answers about each picture, and the score of the answers. */

export interface Answer {
  readonly down: readonly string[];
  readonly behind: string | null;
  readonly lost: boolean;
  readonly quorum: boolean;
}

/** The answers by the name of their picture. */
export type Answers = Readonly<Record<string, Answer>>;

export const QUESTIONS = `# Questions

Each numbered picture shows one moment of a simulated Redis deployment. All text except the nodes' names is hidden.
Read the legend, and then answer four questions about each picture.

1. \`down\`: Which nodes are down? A node, including a Sentinel, is down if its process has been killed, has exited, has lost
   power or is paused. A running node that is partitioned or suspected is not down.
2. \`behind\`: Which replica is furthest behind? That is the running or paused replica that lacks the most acknowledged writes
   of the node that it replicates from. If that node has exited, the writes that are lost or at risk do not count. Answer null
   if no replica lacks a write.
3. \`lost\`: Has an acknowledged write been lost? A write is lost if no process and no file has it. A write that is only at
   risk, or that is waiting to be replicated, is not lost.
4. \`quorum\`: Has a quorum been reached? Answer true if a running node now regards a master as failed by agreement (FAIL in
   a cluster, ODOWN under Sentinel). A running timeout, a suspicion (PFAIL, SDOWN) and a finished failover do not count.

Write one JSON object with an entry for each picture, in this form:

    { "01": { "down": ["X", "Y/1"], "behind": "Z/2", "lost": false, "quorum": true } }
`;

export interface Score {
  readonly moments: number;
  readonly rightInAllFour: number;
  readonly mistakes: readonly string[];
}

/** A missing answer is wrong. */
export function scoreAnswers(
  truth: Answers,
  given: Readonly<Record<string, Partial<Answer>>>,
): Score {
  const mistakes = Object.entries(truth).map(([name, answer]) =>
    (['down', 'behind', 'lost', 'quorum'] as const).flatMap((question) => {
      const right = normalize(answer[question]);
      const read = normalize(given[name]?.[question]);
      return read === right ? [] : `${name} ${question}: ${read} instead of ${right}`;
    }),
  );
  return {
    moments: mistakes.length,
    rightInAllFour: mistakes.filter(({ length }) => length === 0).length,
    mistakes: mistakes.flat(),
  };
}

function normalize(value: unknown): string {
  return JSON.stringify(Array.isArray(value) ? value.map(String).toSorted() : value);
}
