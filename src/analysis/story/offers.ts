/** The page's suggestions for what to do next. */
import type { FaultAction } from '../../protocol/faults/faults.table.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { FormStep } from './formCommands.ts';
import type { StoryNode } from './storyNodes.ts';

/** An action of the fault palette, a command or a few, or a look at what explains it. */
export type Deed =
  | Extract<FaultAction, 'kill' | 'restart' | 'resume' | 'powerOn' | 'heal' | 'isolate'>
  | FormStep
  | 'openSlot'
  | 'why';

export interface Offer {
  readonly deed: Deed;
  /** -1 = it concerns no node. */
  readonly node: NodeIndex;
}

/** Undoes what keeps a node from running. */
export function bringBack(nodes: readonly StoryNode[], node: NodeIndex): Offer | null {
  const state = nodes[node]?.state;
  if (state === ProcessState.killed) return { deed: 'restart', node };
  if (state === ProcessState.paused) return { deed: 'resume', node };
  return state === ProcessState.powerCut ? { deed: 'powerOn', node } : null;
}
