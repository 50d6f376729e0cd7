/** The parts of a standard fault, and what they work with. */
import type { LiveWorld } from '../../../playback/host/live/LiveWorld.ts';
import type { ProcedureOperator } from '../procedures/ProcedureOperator.ts';
import type { CommandTap, SeenCommand } from './CommandTap.ts';
import type { Problem, ProblemKind } from './remedies.ts';

/** One injection of a fault. The clients' traffic is held back until the fault releases it. */
export interface Injection {
  readonly operator: ProcedureOperator;
  /** The client's command at which the fault strikes. */
  readonly strike: SeenCommand;
  readonly moment: StandardFault['moment'];
  /** The node that the fault affects, and its replicas at the time of the strike. */
  readonly victim: number;
  readonly replicas: readonly number[];
  /** How long the fault lasts at most, in µs. */
  readonly holdUs: number;
  /** Whether an old master that returns stays a master until a Sentinel demotes it, about 10 s later. */
  readonly isRepairSlow: boolean;
  /** The virtual time at which the work returned, or null while it runs. */
  readonly workReturnedUs: () => number | null;
  readonly commands: CommandTap;
}

/** The outcome of holding and repairing a fault. */
export interface StandardFaultOutcome {
  /** Sentences that begin the explanation of a failed test. */
  readonly story: readonly string[];
  /** Set if the fault was repaired although the replica that should have been promoted was not. */
  readonly isFailoverMissing?: boolean;
  /** Set if a client would have stayed with the old master for as long as the fault lasted. */
  readonly hang?: string;
  /** Set if a frozen node resumed without having been replaced, so that its late writes remain. */
  readonly hasResumedAsMaster?: boolean;
  readonly problems?: readonly Problem[];
  /** A few words each for the fault's row, which say what a pass does not show. */
  readonly remarks?: readonly string[];
}

export interface StandardFault {
  readonly description: string;
  /**
   * Whether the fault strikes `before` the node receives the command, or `after` the node has
   * executed it and before the client has the reply.
   */
  readonly moment: 'before' | 'after';
  /** Whether it affects the `node` that got the command, or that node's `master` if it is a replica. */
  readonly target: 'node' | 'master';
  /** Whether it runs only if the test names it or asks for all faults. */
  readonly isOptional?: true;
  /** Whether only a command with a key can trigger it. */
  readonly needsKey?: true;
  /** Whether the client never gets the reply to the struck command. */
  readonly losesReply?: true;
  /** The kind of problem that all of its lost writes have. By default, that depends on each loss. */
  readonly lossProblem?: ProblemKind;
  /** The replication delay that begins before the command is executed, and ends with the strike. */
  readonly lagUs?: number;
  /** Returns why a deployment cannot have this fault, or null if it can. */
  readonly findObstacle: (live: LiveWorld) => string | null;
  /** Injects the fault, holds it and repairs it. */
  readonly run: (injection: Injection) => Promise<StandardFaultOutcome>;
}
