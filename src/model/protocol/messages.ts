/**
 * All messages between the web page and the simulation, which runs in a Web Worker or in Node.
 *
 * One typed map pairs each request with its response, and events are one-way. Messages are plain
 * data. A failed request returns `{ok: false, error}`; exceptions never cross the boundary.
 */
import type { TrialPlan, TrialResult } from './Trial.ts';
import type { ServerName } from './servers/serverNames.ts';
import type { CaptureRequests } from './Capture.ts';
import type { Diagnosis } from './Diagnosis.ts';
import type { Claim } from './claims/Claim.ts';
import type { CommandHelp } from './CommandHelp.ts';
import type { CrashReport } from './CrashReport.ts';
import type { FinalFacts } from './claims/RunFacts.ts';
import type { RunMetrics, RunPlan } from './Measuring.ts';
import type { PairedRun } from './RunPair.ts';
import type { RunAddress } from './RunAddress.ts';
import type { SharedNote } from './RunOutcome.ts';
import type { BuiltDeployment } from './SetupObstacle.ts';
import type { RunResult } from './RunResult.ts';
import type { FileCheck, FileCheckRequest } from './FileCheck.ts';
import type { Moment } from './moments/Moment.ts';
import type { MomentRequests } from './moments/MomentRequests.ts';
import type { RunPosition } from './RunPosition.ts';
import type { RunSetup, WorkloadSetup } from './RunSetup.ts';
import type { RunUntil } from './RunUntil.ts';
import type { RunSummary } from './Summary.ts';
import type { AnswerCounts, OpenSlot, SlotTransfer } from './SlotMigration.ts';
import type { ResilienceReport } from './ResilienceReport.ts';
import type { TraceEvent } from './Trace.ts';
import type { ConsoleCommand, NodeIndex, TimedInput, WorldInput } from './WorldInput.ts';
import type { LagSnapshot } from './LagSnapshot.ts';
import type { ServerHint } from './servers/ServerHint.ts';
import type { DirectiveVerdict } from './Directives.ts';
import type { TypedCommand, TypedWriteStatus } from './TypedData.ts';
import type { UpgradeReport } from './UpgradeReport.ts';
import type { ViewSubscription } from './ViewSubscription.ts';
import type { SettingsView } from './SettingsView.ts';
import type { LoadRemedy, LoadTestPlan } from './LoadRemedy.ts';
import type { ProgramSignal } from './programWatch.ts';
import type { InspectRequests } from './Inspection.ts';
import type { TerminalRequests, TerminalUpdate } from './terminal/TerminalView.ts';
import type { ConsoleForecast } from './ConsoleState.ts';
import type { ClientSecond } from './ClientsSummary.ts';

export const PROTOCOL_VERSION = 1;

/**
 * A failed request. The page translates the stable `code` and interpolates `params`; `text` is the
 * English message.
 */
export interface RequestError {
  readonly code: string;
  readonly text: string;
  readonly params?: Readonly<Record<string, string | number>>;
}

export type Answer<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: RequestError };

/** An alternative history created after a rewind. It has its parent's inputs up to `forkedAtUs`. */
export interface BranchSummary {
  readonly id: number;
  readonly parent: number;
  readonly forkedAtUs: number;
  readonly headUs: number;
  readonly inputs: readonly TimedInput[];
}

/** All branches of a run, and the position that is shown. With the setup, they reopen the run. */
export interface BranchTree {
  /** The branches in the order of their IDs, which count up from 0. */
  readonly branches: readonly BranchSummary[];
  readonly branch: number;
  readonly atUs: number;
}

export interface SeekState {
  /** The time at which the replay starts. Equal to `toUs` while that time is not known. */
  readonly fromUs: number;
  readonly toUs: number;
  /** False while a run is being opened, because it must reach the time at which it was saved. */
  readonly canCancel: boolean;
}

export interface TransportState {
  readonly playing: boolean;
  /** Requested virtual seconds per wall-clock second, 0.001..1000, or 0 for as fast as possible. */
  readonly speed: number;
  readonly nowUs: number;
  /** The latest time simulated on this history branch. After a rewind, `nowUs < headUs`. */
  readonly headUs: number;
  readonly pace: number;
  readonly behind: boolean;
  readonly branch: number;
  readonly seeking: boolean;
  /** Absent unless a seek or step is in progress, and while a bridge's simulation is shown. */
  readonly seek?: SeekState;
  /** Number of slow-motion segments left to play, including the current one. */
  readonly legsLeft: number;
}

/** A segment of slow-motion playback, played slowly enough for the user to read its caption. */
export interface PlaybackSegment {
  readonly untilUs: number;
  /** The real time that playing this segment should take, or 0 for as fast as possible. */
  readonly seconds: number;
}

/** The result of simulating ahead of the open run: what will happen if the user does nothing. */
export interface Lookahead {
  /**
   * The time at which each awaited condition became true, in order. The list is shorter than
   * requested if the time limit was reached.
   */
  readonly foundUs: readonly number[];
  /** The time that the look-ahead reached. The other fields describe the run at that time. */
  readonly nowUs: number;
  readonly summary: RunSummary;
  /** The trace events between the open run's current time and the end of the look-ahead. */
  readonly events: readonly TraceEvent[];
  /** The moments among these events. It is empty if they are merged, and has no recoveries. */
  readonly moments?: readonly Moment[];
  readonly replies: readonly ConsoleReply[];
  readonly typedWrites?: readonly TypedWriteStatus[];
  /** All inputs of the run, both applied and scheduled. */
  readonly inputs: readonly TimedInput[];
}

/** The result of a dry run of a `redis-cli --cluster` job, assuming no other inputs. */
export interface DryRunResult {
  /** False if the job would still be running after `lastsUs`. */
  readonly isOver: boolean;
  readonly lastsUs: number;
  /** The output that the job would print. */
  readonly text: string;
  readonly transfers: readonly SlotTransfer[];
  /** The number of keys that the job would migrate, and their approximate size in transit. */
  readonly keys: number;
  readonly bytes: number;
  /** The replies that clients would get during the job, or null if the job migrates nothing. */
  readonly answers: AnswerCounts | null;
  /** The slots that are in migration now, each in the state that it would have after the job. */
  readonly slots: readonly OpenSlot[];
}

/** Maps each request name to its payload type and its response type. */
export interface Requests
  extends InspectRequests, CaptureRequests, TerminalRequests, MomentRequests {
  /** Starts a new run, discarding the old one. `inputs` replay a shared run up to `atUs`. */
  'run.open': [RunPosition, RunOpened];
  /** Like `run.open`, for a run that has several branches or was rewound. */
  'run.restore': [BranchTree & { readonly setup: RunSetup }, RunOpened];
  /**
   * Reopens the open run with another setup, and keeps its branches and its position. No input is
   * lost: earlier ones are replayed, and later ones are applied to the new run.
   */
  'run.changeSetup': [{ readonly setup: RunSetup }, RunOpened];
  /** Computes the summary of a run at `untilUs` without affecting the open run. */
  'run.try': [Omit<RunPosition, 'atUs'> & { readonly untilUs: number }, RunSummary];
  /** Like `run.try`, and also returns the events and console replies since `sinceUs`. */
  'run.facts': [RunPosition & { readonly sinceUs: number }, FinalFacts];
  /** Simulates a run beyond its last input, whatever its `atUs`. The answer is null if it is too long. */
  'run.result': [RunPosition, RunResult | null];
  /**
   * Diagnoses a run at a given time, and streams partial results as `diagnosis` events. It takes a
   * second or more, so it should be sent to an otherwise idle worker. For a simulation with real
   * clients, the payload is null and the current state is diagnosed.
   */
  'run.diagnose': [RunPosition | null, null];
  /** Like `run.diagnose`, but runs the resilience check and streams `resilience` events. */
  'run.resilience': [RunPosition | null, null];
  /** Rehearses an upgrade of every node, and sends the result as an `upgrade` event. */
  'run.upgrade': [RunPosition & Pick<UpgradeReport, 'to'>, null];
  /** Checks a user's files, and sends each deployment in a `files.read` event. Blocks the worker. */
  'files.check': [FileCheckRequest, FileCheck];
  /** Executes a `RunPlan` and returns the metrics of its runs. Blocks the worker meanwhile. */
  'run.measure': [RunPlan, readonly RunMetrics[]];
  /** Executes one run of the search for a violation. Blocks the worker meanwhile. */
  'run.trial': [TrialPlan, TrialResult];
  /**
   * Finds when each condition in a sequence will become true. The look-ahead does not affect the
   * run, which may keep playing. With `hasPast`, the answer's events begin at the start of the run.
   */
  'run.ahead': [
    { readonly waits: readonly Claim[]; readonly withinUs: number; readonly hasPast?: true },
    Lookahead,
  ];
  /** Rewinds to `atUs` and pauses, on a new history branch whose only later inputs are `inputs`. */
  'run.again': [{ readonly atUs: number; readonly inputs: readonly TimedInput[] }, null];
  /** Cancels all scheduled inputs, so that only the user's own actions happen from now on. */
  'run.free': [null, null];
  /** Attaches to a run in progress. This is the only way to open a simulation with real clients. */
  'run.attach': [null, RunOpened];
  /**
   * Parses and opens a shared link's payload. With `listsCommands`, the answer has the console's
   * commands with their replies, and those replies are not sent as events.
   */
  'run.openLink': [{ readonly link: string; readonly listsCommands?: boolean }, RunOpened];
  /** Parses and opens the text of a run file. */
  'run.openFile': [{ readonly text: string }, RunOpened];
  /** Returns the link (without `#`) to this branch and time. A payload is the run with placeholders. */
  'run.link': [PairedRun | null, string];
  'run.address': [null, RunAddress];
  /** Returns the text of a run file, which can hold runs that are too long for a link. */
  'run.file': [PairedRun | null, string];
  'run.hash': [null, string];
  /** Returns a hash of what has happened so far, which does not depend on the passwords' letters. */
  'run.behaviour': [null, string];
  'transport.play': [null, null];
  'transport.pause': [null, null];
  'transport.speed': [{ readonly speed: number }, null];
  /** Plays at this speed instead of real time, until the user chooses a speed. 1 ends that. */
  'transport.hurry': [{ readonly speed: number }, null];
  'transport.step': [{ readonly by: 'event' | 'message' | 'tick'; readonly back: boolean }, null];
  'transport.runUntil': [RunUntil, null];
  /** Plays the segments in order, each at its own speed. Then pauses if `stops`, or plays on. */
  'transport.glide': [{ readonly legs: readonly PlaybackSegment[]; readonly stops: boolean }, null];
  'transport.seek': [{ readonly atUs: number }, null];
  /** Applies an input now. After a rewind, this starts a new history branch (`branched`). */
  'input.give': [WorldInput, { readonly branched: boolean; readonly branch: number }];
  /** Applies several inputs as one action: see `giveTogether` in `host/giveTogether.ts`. */
  'input.giveAll': [readonly WorldInput[], { readonly branched: boolean; readonly branch: number }];
  'branch.switch': [{ readonly branch: number }, null];
  /** Returns the branches and the position, once any seek in progress has ended. */
  'branch.tree': [null, BranchTree];
  'branch.list': [null, readonly BranchSummary[]];
  'view.subscribe': [ViewSubscription, null];
  /** Sends the frame and the summary before the answer, if they have changed, without the usual pauses. */
  'view.publish': [null, null];
  'inspect.settings': [null, SettingsView];
  'inspect.builtSetup': [null, RunSetup | null];
  /** The same for Test, which can also describe a lab. */
  'inspect.builtDeployment': [null, BuiltDeployment];
  /** Dry-runs a line such as `redis-cli --cluster reshard …` without affecting the run. */
  'operator.dryRun': [{ readonly node: NodeIndex; readonly argv: readonly string[] }, DryRunResult];
  /** Plans the tests of the remedies for the first of `summary.load.problems`. */
  'load.plan': [null, LoadTestPlan | null];
  /** Runs those tests. A newer request replaces this one, and null cancels it. */
  'load.remedies': [LoadTestPlan | null, readonly LoadRemedy[]];
  /**
   * Answers a command that only reads from a copy of the run, which stays unchanged. The result is null
   * if the command must be given as an input.
   */
  'console.read': [ConsoleCommand, PausedRead | null];
  'console.forecast': [null, ConsoleForecast];
  /** The commands of a node, or for null of the run's server, for completion in the console. */
  'console.commands': [
    { readonly server: ServerName | null; readonly isSentinel: boolean } | null,
    readonly CommandHelp[],
  ];
  /** Returns the effect of each redis.conf directive, in order, without changing anything. */
  'config.read': [
    readonly { readonly name: string; readonly value: string }[],
    readonly DirectiveVerdict[],
  ];
  'workload.set': [WorkloadSetup, { readonly branched: boolean; readonly branch: number }];
  /** For tests of the crash screen: makes the engine fail an assert. */
  'debug.crash': [null, null];
}

export interface RunOpened {
  readonly setup: RunSetup;
  readonly summary: RunSummary;
  readonly nowUs: number;
  /** The inputs of a run that is not live. The `branches` event may arrive before or after this answer. */
  readonly tree?: BranchTree;
  /** Present only for runs opened from a link or file. */
  readonly shared?: SharedNote;
  /** The latest console commands, if `run.openLink` asked for them. */
  readonly commands?: readonly TypedCommand[];
  /** The final state of the run that this one replaced, if there was one. */
  readonly replaced?: BranchTree;
}

export interface ConsoleReply {
  readonly console: number;
  /** The node that sent the final reply, after any redirections. */
  readonly node: NodeIndex;
  /** The reply as redis-cli prints it to a terminal, decoded as UTF-8 where that is valid. */
  readonly text: string;
  readonly kind:
    | 'reply'
    | 'error'
    | 'redirect'
    | 'connection'
    /** A chunk of a `redis-cli --cluster` job's output. Chunks join without line breaks. */
    | 'output'
    /** The job has ended. */
    | 'ended';
  /**
   * In a `connection` reply, means that the command never reached the server. In an `ended` reply,
   * means that the job migrated no slots, because it failed or had nothing to do.
   */
  readonly hasFailed?: true;
  /** Set in an `ended` reply if the job failed after migrating some slots. */
  readonly isAborted?: true;
  /**
   * In an `ended` reply, the number of lines that were typed during the job and that it never read.
   */
  readonly unreadLines?: number;
  /** Set in an `error` reply if other servers have the rejected command, option or directive. */
  readonly hint?: ServerHint;
}

/** Maps each event name to its payload type. */
export interface HostEvents {
  'host.ready': { readonly protocolVersion: number; readonly engineVersion: number };
  /** The host has replaced its run. All later events describe the new one. */
  'run.replaced': null;
  /** The finished share of the `run.measure` request that the host is working on. */
  'measure.progress': number;
  'transport.state': TransportState;
  /** A display frame. Its buffer is transferred to the page, and returned with `frame.return`. */
  frame: { readonly buffer: ArrayBuffer };
  /**
   * The run summary. In a large run, `nodes` and `shards` are sent as empty lists if they have not
   * changed, which `hasSameCards` indicates.
   */
  summary: RunSummary & { readonly hasSameCards?: true };
  /** New trace events. `reset` discards all earlier events, after a seek or branch switch. */
  trace: {
    readonly events: readonly TraceEvent[];
    /**
     * In a large run, the events that caused those in `events`. Such a run merges similar events
     * from many nodes into one, so a causing event may not appear in `events` itself.
     */
    readonly causes?: readonly TraceEvent[];
    readonly reset: boolean;
    readonly droppedBefore: number;
  };
  /**
   * Results of client commands for newly simulated seconds. `reset` discards all earlier results. A
   * simulation with real clients does not send this event.
   */
  'clients.seconds': { readonly seconds: readonly ClientSecond[]; readonly reset: boolean };
  /**
   * Replication lag samples for the times that a seek skipped without sending frames. If
   * `validUntilUs` is set, previously received samples after that time must be discarded.
   */
  'lag.passed': { readonly moments: readonly LagSnapshot[]; readonly validUntilUs: number | null };
  branches: readonly BranchSummary[];
  /** All moments of the open branch, sent when they have changed. */
  moments: readonly Moment[];
  diagnosis: Diagnosis;
  resilience: ResilienceReport;
  upgrade: UpgradeReport;
  'files.read': FileCheck;
  'console.reply': ConsoleReply;
  /** All open terminals, sent when one has changed. */
  terminals: readonly TerminalUpdate[];
  /** An English message explaining why something could not be displayed. The run continues. */
  problem: { readonly text: string };
  crashed: CrashReport;
  'program.signal': ProgramSignal;
}

export type RequestName = keyof Requests;
export type EventName = keyof HostEvents;

export type ToHost =
  | {
      readonly [K in RequestName]: {
        readonly id: number;
        readonly name: K;
        readonly payload: Requests[K][0];
        /** The sources of programs that have hung. The host refuses to run them. */
        readonly blocked?: readonly string[];
      };
    }[RequestName]
  | { readonly name: 'frame.return'; readonly buffer: ArrayBuffer };

export type ToPage =
  | { readonly kind: 'answer'; readonly id: number; readonly answer: Answer<unknown> }
  | {
      readonly [K in EventName]: {
        readonly kind: 'event';
        readonly name: K;
        readonly payload: HostEvents[K];
      };
    }[EventName];

export type DiagnosisRequest = 'run.diagnose' | 'run.resilience' | 'run.upgrade';

/** The answer to a command that was sent in a copy of a paused run. */
export interface PausedRead {
  /** None if the node did not reply in time. */
  readonly replies: readonly ConsoleReply[];
  /** The time by which the copy advanced. */
  readonly elapsedUs: number;
}
