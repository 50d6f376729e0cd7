/**
 * The steps that join separate nodes into a cluster, in the order that `redis-cli --cluster create`
 * uses.
 */
import { SLOT_COUNT } from '../../base/slotCount.ts';
import type { TopologySetup } from '../../protocol/CountedSetup.ts';
import type { NodeSummary } from '../../protocol/Summary.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';

export const FORM_STEPS = ['meet', 'slots', 'replicas'] as const;
export type FormStep = (typeof FORM_STEPS)[number];

export interface FormCommand {
  readonly node: NodeIndex;
  readonly line: string;
}

/**
 * Returns the commands for one step of forming a cluster. `cards` must list the masters first, then
 * each master's first replica, then each master's second replica.
 */
export function formCommands(
  step: FormStep,
  cards: readonly Pick<NodeSummary, 'id' | 'ip' | 'port'>[],
  { masters, replicasPerMaster }: Pick<TopologySetup, 'masters' | 'replicasPerMaster'>,
): readonly FormCommand[] {
  const nodes = [...cards.keys()];
  const [first] = cards;
  if (first === undefined) return [];
  switch (step) {
    case 'meet':
      // Set the config epochs before CLUSTER MEET, because an epoch can be set only while a node
      // knows no other nodes. Giving each node a distinct epoch avoids epoch collisions.
      return [
        ...nodes.map((node) => ({ node, line: `CLUSTER SET-CONFIG-EPOCH ${node + 1}` })),
        ...nodes.slice(1).map((node) => ({ node, line: `CLUSTER MEET ${first.ip} ${first.port}` })),
      ];
    case 'slots':
      return nodes.slice(0, masters).map((node) => ({
        node,
        line: `CLUSTER ADDSLOTSRANGE ${edge(node, masters)} ${edge(node + 1, masters) - 1}`,
      }));
    case 'replicas':
      return nodes.slice(masters, masters * (1 + replicasPerMaster)).map((node) => ({
        node,
        line: `CLUSTER REPLICATE ${cards[node % masters]?.id}`,
      }));
  }
}

/** Returns a master's first slot when the slots are divided evenly. */
function edge(master: number, masters: number): number {
  return Math.round((master * SLOT_COUNT) / masters);
}
