import type { Regression } from '../Regression.ts';
import { checkStory } from './checkLesson.ts';
import { storyOf } from './drawStory.ts';

/**
 * Checks the lesson that is proposed from a stored run.
 *
 * @param log receives every claim
 * @returns the false claims, and the kinds of claim that the lesson no longer reaches
 */
export async function replayLesson(
  regression: Regression,
  log?: (line: string) => void,
): Promise<readonly string[]> {
  const { judgements } = await checkStory(storyOf(regression));
  for (const { kind, claim } of judgements) log?.(`${kind}: ${claim}`);
  const unreached = regression.reaches.filter((name) =>
    judgements.every(({ kind }) => kind !== name),
  );
  return [
    ...judgements.flatMap(({ kind, claim, why }) => (why ? `${kind}: ${claim} But ${why}` : [])),
    ...unreached.map((name) => `not reached: ${name}`),
  ];
}
