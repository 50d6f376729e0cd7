/** Slots that move between masters, and the operator's programs that move them. */
import type { NodeIndex } from './WorldInput.ts';

/** Neighbouring slots that go from one master to another. */
export interface SlotTransfer {
  readonly first: number;
  /** Inclusive. */
  readonly last: number;
  readonly source: NodeIndex;
  readonly target: NodeIndex;
}

/** An operator's program: each that runs, and the last one that set out to move slots. */
export interface OperatorView {
  readonly console: number;
  readonly argv: readonly string[];
  readonly state:
    | 'running'
    /** It was told to stop, and goes on when it is told to. */
    | 'stopped'
    /** It has asked something, and waits for a line. */
    | 'asking'
    | 'ended';
  readonly startedAtUs: number;
  /** -1 = it runs. */
  readonly endedAtUs: number;
  /** The slots that it set out to move, in its order; empty = none, or it has not decided yet. */
  readonly transfers: readonly SlotTransfer[];
  /** Slots of these that their new owner has. */
  readonly done: number;
  /** How the workload's clients fared meanwhile. */
  readonly answers: AnswerCounts;
}

export interface AnswerCounts {
  readonly ok: number;
  readonly moved: number;
  readonly ask: number;
  readonly errors: number;
}

/** A slot that is on its way from one master to another, or was left there. */
export interface OpenSlot {
  readonly slot: number;
  /** Masters that hold it for open, own it or have keys of it. */
  readonly sides: readonly SlotSide[];
}

export interface SlotSide {
  readonly node: NodeIndex;
  readonly state: 'migrating' | 'importing' | 'closed';
  /** The node that its keys go to, or come from; -1 = none. */
  readonly other: NodeIndex;
  /** By its own belief. */
  readonly isOwner: boolean;
  readonly keyCount: number;
  /** The first of them, in the order in which they would leave. */
  readonly keys: readonly string[];
}
