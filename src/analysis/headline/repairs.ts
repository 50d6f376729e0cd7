/** The suggested actions that undo a fault. */
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { Suggestion } from './suggestions.ts';

/** The input that each repair gives. */
export const REPAIR_INPUTS = {
  restart: 'node.restart',
  resume: 'node.resume',
  powerOn: 'host.powerOn',
  heal: 'link.heal',
} as const;

export interface Repair {
  readonly action: keyof typeof REPAIR_INPUTS;
  /** Empty if the repair heals the network. */
  readonly nodes: readonly NodeIndex[];
}

export function isRepair(action: Suggestion['action']): action is Repair['action'] {
  return action in REPAIR_INPUTS;
}

export function repairsAmong(offers: readonly Suggestion[]): readonly Repair[] {
  return offers.flatMap(({ action, node }) =>
    isRepair(action) ? { action, nodes: node < 0 ? [] : [node] } : [],
  );
}
