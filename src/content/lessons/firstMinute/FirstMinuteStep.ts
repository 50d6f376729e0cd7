/** The vocabulary of the first minute, a lesson that runs in the headline of the user's own run. */
import type { NodeFacts } from '../../../analysis/runs/headline/readFacts.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';

export const TOPICS = ['crash', 'wait', 'partition'] as const;
export type FirstMinuteTopic = (typeof TOPICS)[number];

/** One attempt at a topic, on a branch of its own. Each step follows from the round and the run. */
export interface Round {
  readonly topic: FirstMinuteTopic;
  readonly fromUs: number;
  /** The suggested write. The user can send another one. */
  readonly argv: readonly string[];
  /** The shard of the previous round's write, which is also that of `argv` after the first topic. */
  readonly shard: number;
}

export interface FirstMinuteScene {
  readonly summary: RunSummary;
  readonly nodes: readonly NodeFacts[];
  /** The time of the latest input that was not a typed command, or 0. */
  readonly changedAtUs: number;
}

/** The action of a button in the lesson. */
export type FirstMinuteMove =
  /** `write` sends the text of the command box instead, if there is any. */
  | { readonly kind: 'write' | 'send'; readonly argv: readonly string[]; readonly node?: NodeIndex }
  | { readonly kind: 'kill'; readonly nodes: readonly NodeIndex[] }
  | { readonly kind: 'isolate' | 'promote'; readonly node: NodeIndex }
  | { readonly kind: 'demote'; readonly node: NodeIndex; readonly master: NodeIndex }
  | { readonly kind: 'next'; readonly topic: Exclude<FirstMinuteTopic, 'crash'> }
  | {
      readonly kind:
        | 'retry'
        | 'reopen'
        | 'heal'
        | 'arrive'
        | 'continue'
        | 'return'
        | 'share'
        | 'remedies'
        | 'finish';
    };

export type StepId =
  // Before the write
  | 'unprepared'
  | 'syncing'
  | 'isolate'
  | `send_${FirstMinuteTopic}`
  | 'sent'
  | 'rejected'
  | 'notWrite'
  // While the node that acknowledged the write is the master
  | 'unreplicated'
  | 'arrived'
  | 'noReplica'
  | 'cutOff'
  | 'askWait'
  | 'blocked'
  | 'timedOut'
  | 'confirmed'
  | 'confirmedByAll'
  | 'unconfirmed'
  // After that
  | 'failover'
  | 'noFailover'
  | 'replaced'
  | 'twoMasters'
  | 'rejoining'
  | 'atRisk'
  | 'survived'
  | 'read'
  | 'lost'
  | 'lostAfterWait'
  | 'lostInPartition'
  // At any time
  | 'rewound'
  | 'otherWrite'
  | 'stuck';

export interface FirstMinuteStep {
  readonly id: StepId;
  /** The main button and the other one. A step without a move waits for the run. */
  readonly moves: readonly FirstMinuteMove[];
  /** The nodes that the step's text names. `holders` have the write, and `lacking` replicas do not. */
  readonly names?: Readonly<
    Partial<Record<'node' | 'master' | 'holders' | 'lacking', readonly NodeIndex[]>>
  >;
  /** The command and the reply that the text quotes. */
  readonly command?: readonly string[];
  readonly reply?: string;
  /** Whether the reply to the write was OK, and not a number or a value. */
  readonly isOk?: boolean;
}

/** The run pauses at these steps, because they would otherwise end before the user has read them. */
export const PAUSING_STEPS: ReadonlySet<StepId> = new Set([
  'send_partition',
  'unreplicated',
  'cutOff',
  'askWait',
  'timedOut',
  'confirmed',
]);
