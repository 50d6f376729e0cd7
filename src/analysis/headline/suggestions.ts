/** The actions that the UI's status headline can suggest as the user's next step. */
import type { FaultAction } from '../../protocol/faults/faults.table.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type { NodeIndex } from '../../protocol/WorldInput.ts';
import type { FormStep } from './formCommands.ts';
import type { HeadlineNode } from './headlineNodes.ts';

/** A suggested action: a fault, one or more commands, or opening an explanation. */
export type SuggestedAction =
  | Extract<FaultAction, 'kill' | 'restart' | 'resume' | 'powerOn' | 'heal' | 'isolate'>
  | FormStep
  | 'openSlot'
  | 'why';

export interface Suggestion {
  readonly action: SuggestedAction;
  /** The target node, or -1 if there is none. */
  readonly node: NodeIndex;
}

/** Suggests the action that gets a node running again. */
export function bringBack(nodes: readonly HeadlineNode[], node: NodeIndex): Suggestion | null {
  const state = nodes[node]?.state;
  if (state === ProcessState.killed) return { action: 'restart', node };
  if (state === ProcessState.paused) return { action: 'resume', node };
  return state === ProcessState.powerCut ? { action: 'powerOn', node } : null;
}
