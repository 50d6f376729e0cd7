/**
 * Removes a node from a cluster. If the node is a master, its slots are first moved to the other
 * masters. Then `redis-cli --cluster del-node` removes it from every node's table.
 */
import type { NodeSummary } from '../protocol/Summary.ts';
import type { NodeIndex } from '../protocol/WorldInput.ts';
import type { NodeFacts } from './nodeFacts.ts';
import { isRunningMaster } from './nodeFacts.ts';
import { delNodeLine, emptyLine } from './console/operatorLines.ts';

export interface Removal {
  readonly step: 'empty' | 'remove';
  readonly argv: readonly string[];
}

/**
 * Returns the next removal step, or null if the node cannot be removed, e.g. because no other
 * running master owns slots.
 */
export function removalOf(
  node: NodeIndex,
  cards: readonly NodeSummary[],
  facts: readonly NodeFacts[],
): Removal | null {
  const owns = (at: number): boolean => isRunningMaster(facts[at]) && (facts[at]?.slots ?? 0) > 0;
  const leaving = cards[node];
  const staying = cards.find(({ index }) => index !== node && owns(index));
  if (leaving === undefined || staying === undefined) return null;
  const own = facts[node];
  // Skip a node that has already been removed. Such a node is a master without slots that sees the
  // cluster as down, because it knows no slot owners.
  if (own?.isMaster === true && own.slots === 0 && !own.isClusterOk) return null;
  if (owns(node)) return { step: 'empty', argv: emptyLine(staying, leaving) };
  return { step: 'remove', argv: delNodeLine(staying, leaving) };
}
