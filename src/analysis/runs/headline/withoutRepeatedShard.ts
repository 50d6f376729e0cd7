import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { HeadlineFacts } from './HeadlineFacts.ts';
import type { Statement, StatementPair } from './Statement.ts';

/** A sentence about unsafe writes names their shard, unless the lead is about that shard alone. */
export function withoutRepeatedShard(
  { summary }: HeadlineFacts,
  pair: StatementPair | null,
): StatementPair | null {
  if (pair?.support?.kind !== 'lost' && pair?.support?.kind !== 'atRisk') return pair;
  const { shards = [], ...support } = pair.support;
  const nodes = subjectsOf(pair.lead);
  const isRepeated =
    shards.length === 1 &&
    nodes.length > 0 &&
    nodes.every((node) => summary.nodes[node]?.presentShard === shards[0]);
  return isRepeated ? { ...pair, support } : pair;
}

function subjectsOf(lead: Statement): readonly NodeIndex[] {
  switch (lead.kind) {
    case 'replaced':
      return [lead.master, lead.winner];
    case 'rejoined':
      return [lead.node, lead.master];
    case 'returned':
      return [lead.node];
    case 'wait':
      return lead.masters;
    case 'hazard':
      return lead.hazard.nodes;
    default:
      return [];
  }
}
