/** Lists what EXPLAIN says after the headline, for which the page uses its cards and its timeline. */
import { downtimeOf } from './downtime.ts';
import { exposedMasters } from './exposedMasters.ts';
import { outStatement } from './faultIncidents.ts';
import type { Headline } from './headline.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import { isOut, isPaused } from './headlineNodes.ts';
import { longFullSync } from './longFullSync.ts';
import { rolloutOutages, rolloutWait } from './operationIncidents.ts';
import { restartNotes } from './restartNotes.ts';
import type { Statement, WritesStatement } from './Statement.ts';
import { unsafeWritesStatement } from './writesStatement.ts';
import { listLoadStatements } from './loadStatements.ts';

/** The list may repeat a statement of the headline. */
export function otherStatements(facts: HeadlineFacts, headline: Headline): readonly Statement[] {
  const { summary } = facts;
  const { lead, support, hazards, versionWarnings, rollout } = headline;
  const isSplit = lead?.kind === 'splitBrain' || support?.kind === 'splitBrain';
  const isAvailable = downtimeOf(summary) === null;
  const sync = longFullSync(summary);
  const assignment = summary.recent.earlyAssignment;
  const rollback = summary.versions?.rollback;
  const all: readonly (Statement | null)[] = [
    withoutStatedRisk(unsafeWritesStatement(facts, 0), headline),
    assignment && summary.ledger.lost > 0 ? { kind: 'earlyAssignment', assignment } : null,
    ...stoppedNodes(facts),
    ...listLoadStatements(facts),
    ...hazards
      .filter(({ id }) => id !== 'rivalMasters' || !isSplit)
      .map((hazard) => ({ kind: 'hazard', hazard }) as const),
    ...versionWarnings.map((warning) => ({ kind: 'version', warning }) as const),
    rollout && { kind: 'rollout', rollout },
    rollout && rolloutWait(rollout),
    rollout && isAvailable ? rolloutOutages(rollout) : null,
    ...restartNotes(facts).map((note) => ({ kind: 'restart', note }) as const),
    ...(isAvailable ? exposedMasters(summary) : []).map(
      (exposed) => ({ kind: 'exposed', exposed }) as const,
    ),
    summary.lagging ? { kind: 'lag', lag: summary.lagging } : null,
    sync && { kind: 'fullSync', sync },
    rollback?.blockedBy.length ? { kind: 'noRollback', server: rollback.to } : null,
  ];
  return all.filter((statement) => statement !== null);
}

/** Some sentences of the headline end with the number of writes at risk. */
function withoutStatedRisk(
  writes: WritesStatement | null,
  { lead, support }: Headline,
): WritesStatement | null {
  // The same sentence must also leave out the shard that the lead has named, or it would be printed twice.
  if (
    writes?.kind === 'lost' &&
    support?.kind === 'lost' &&
    support.earlier === 0 &&
    !support.shards
  ) {
    const { shards: _shards, ...same } = writes;
    return same;
  }
  const isStated = [lead, support].some((one) =>
    // The headline's sentence about all lost writes is the same as this one, and is printed once.
    one?.kind === 'lost' ? one.earlier > 0 : one?.kind === 'atRisk' || 'atRisk' in (one ?? {}),
  );
  if (!isStated) return writes;
  return writes?.kind === 'lost' ? { ...writes, atRisk: 0 } : null;
}

function stoppedNodes(facts: HeadlineFacts): readonly Statement[] {
  return [false, true].flatMap((wanted) => {
    const nodes = facts.nodes.flatMap((one, node) =>
      isOut(one.state) && isPaused(one) === wanted ? node : [],
    );
    return nodes.length === 0 ? [] : outStatement(facts, nodes);
  });
}
