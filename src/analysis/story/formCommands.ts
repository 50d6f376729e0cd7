/** The commands that join separate nodes into a cluster step by step, as `redis-cli --cluster create` does. */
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

/** The nodes are ordered as masters, then first replicas, then second replicas. */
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
      // An epoch can be set only before a node knows any others. Distinct epochs avoid collisions.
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
