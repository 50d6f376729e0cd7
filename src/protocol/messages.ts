/**
 * Every message that crosses the wall between the page and the engine's host (worker, later the bridge).
 *
 * One typed map from request to answer; events go one way. Plain data only. A request that cannot be
 * carried out answers `{ok: false, error}`: nothing throws across the wall.
 */
import type { Diagnosis } from './Diagnosis.ts';
import type { Claim } from './claims/Claim.ts';
import type { RunMetrics, RunPlan } from './Measuring.ts';
import type { SharedNote } from './RunOutcome.ts';
import type { QueueViews } from './QueueView.ts';
import type { RunSetup, WorkloadSetup } from './RunSetup.ts';
import type { ScriptViews } from './ScriptView.ts';
import type { RunSummary } from './Summary.ts';
import type { AnswerCounts, OpenSlot, SlotTransfer } from './SlotMigration.ts';
import type { Survey } from './Survey.ts';
import type { TraceEvent } from './Trace.ts';
import type { NodeIndex, TimedInput, WorldInput } from './WorldInput.ts';
import type { LagMoment } from './LagMoment.ts';

export const PROTOCOL_VERSION = 1;

/** `code` is stable and translated by the page; `params` fill its sentence; `text` is English. */
export interface RequestError {
  readonly code: string;
  readonly text: string;
  readonly params?: Readonly<Record<string, string | number>>;
}

export type Answer<T> =
  | { readonly ok: true; readonly value: T }
  | { readonly ok: false; readonly error: RequestError };

/** A branch of history: inputs up to `forkedAtUs` are those of its parent. */
export interface BranchCard {
  readonly id: number;
  readonly parent: number;
  readonly forkedAtUs: number;
  readonly headUs: number;
  readonly inputs: readonly TimedInput[];
}

export interface TransportState {
  readonly playing: boolean;
  /** Wanted virtual seconds per wall second; 0 = as fast as possible. 0.001..1000. */
  readonly speed: number;
  readonly nowUs: number;
  /** Furthest computed moment of this branch; `nowUs < headUs` = looking back. */
  readonly headUs: number;
  readonly pace: number;
  readonly behind: boolean;
  readonly branch: number;
  readonly seeking: boolean;
  /** Parts of a span that are still to be played in their own time, the present one included; 0 = none. */
  readonly legsLeft: number;
}

/** Part of a span that takes as long on screen as it takes to read about it. */
export interface Leg {
  readonly untilUs: number;
  /** On screen, 0 or more: 0 = it is passed as fast as possible. */
  readonly seconds: number;
}

/** The future if nobody does anything. */
export interface Ahead {
  /** When each of the claims came true, one after the other; fewer than were asked for = time was up. */
  readonly foundUs: readonly number[];
  /** How far was looked; the rest is as of then. */
  readonly nowUs: number;
  readonly summary: RunSummary;
  /** From now until then. */
  readonly events: readonly TraceEvent[];
  readonly replies: readonly ConsoleReply[];
  /** All that was given to the run, and what it has in store. */
  readonly inputs: readonly TimedInput[];
}

export type RunUntil =
  /** Stops at `atMostUs` if nothing of the kind happens before. */
  | {
      readonly kind: 'traceEvent';
      readonly eventKinds: readonly string[];
      readonly atMostUs: number;
    }
  | { readonly kind: 'time'; readonly atUs: number };

export const INSPECT_TOPICS = [
  'overview',
  'clusterNodes',
  'info',
  'config',
  'log',
  'replication',
  'keys',
  'streams',
  'scripts',
  'files',
  'disk',
] as const;
export type InspectTopic = (typeof INSPECT_TOPICS)[number];

/**
 * How deep the writes of a master and its replicas lie, a row for each that runs: until when (µs of the run) it has
 * executed, written and made durable everything, how many confirmed writes it would lack after an orderly stop, a kill and
 * a power cut, and the moments until which its latest fsyncs reach.
 */
export const DEPTH_FIELDS = [
  'node',
  /** 1: it keeps an append-only file; 0: dumps at most. */
  'hasAof',
  'executedUs',
  'writtenUs',
  'durableUs',
  'afterStop',
  'afterKill',
  'afterPowerCut',
  /** appendfsync: 0 = always, 1 = everysec, 2 = no. */
  'policy',
  'syncsUs',
] as const;

export interface InspectAnswer {
  readonly topic: InspectTopic;
  /** Raw text as redis-cli would print it (CLUSTER NODES, INFO), empty for structured topics. */
  readonly text: string;
  /** Rows of structured topics: `[name, value]`, or log lines `[atUs, level, line]`, files `[path, bytes]`, `DEPTH_FIELDS`. */
  readonly rows: readonly (readonly (string | number)[])[];
  /** Of the topic `streams`, if the process runs. */
  readonly streams?: QueueViews;
  /** Of the topic `scripts`, if the process runs and holds data. */
  readonly scripts?: ScriptViews;
}

/** The effect of a line of a redis.conf on a node here. */
export interface DirectiveVerdict {
  /** Its present name, for one that was written by its old name. */
  readonly name: string;
  /**
   * `idle`: kept, and changes nothing here. `own`: differs from node to node, so the run gives it. `unknown`: there is no
   * such directive, or what it loads is not simulated.
   */
  readonly kind: 'taken' | 'idle' | 'own' | 'unknown' | 'wrong';
  /** The value that CONFIG GET prints. */
  readonly value?: string;
  /** Why it cannot have this value, in Redis's words. */
  readonly reason?: string;
}

export interface SlotAnswer {
  readonly slot: number;
  /** Node that `seenBy` believes owns it, -1 = nobody. */
  readonly owner: NodeIndex;
  readonly hashedPart: string;
}

/** The outcome of an operator's program if nothing else were done. */
export interface Foresight {
  /** False = it would still be at work after `lastsUs`. */
  readonly isOver: boolean;
  readonly lastsUs: number;
  /** The text that it would print. */
  readonly text: string;
  readonly transfers: readonly SlotTransfer[];
  /** Keys of the slots that it would move, and about how many bytes they are on their way. */
  readonly keys: number;
  readonly bytes: number;
  /** To the workload's clients meanwhile; null = it moves nothing. */
  readonly answers: AnswerCounts | null;
  /** The owners that the slots which are open now would have. */
  readonly slots: readonly OpenSlot[];
}

export interface RunMoment {
  readonly setup: RunSetup;
  readonly inputs: readonly TimedInput[];
  readonly atUs: number;
}

/** Request name → [payload, answer value]. */
export interface Requests {
  /** Starts a new run (and forgets the old one's branches). `inputs` replay a shared run up to `atUs`. */
  'run.open': [RunMoment, RunOpened];
  /** The outcome of a run by `untilUs`: computed beside the open one, which goes on. */
  'run.try': [
    { readonly setup: RunSetup; readonly inputs: readonly TimedInput[]; readonly untilUs: number },
    RunSummary,
  ];
  /**
   * Diagnoses a run at a moment: what is wrong, why, and what helps; what is known so far comes as `diagnosis`. Takes a
   * second of work or more: for a host that has nothing else to do. A live world takes null, and looks at itself now.
   */
  'run.diagnose': [RunMoment | null, null];
  /** In the same way: what would come of losing each node, machine and site, told as `survey`. */
  'run.survey': [RunMoment | null, null];
  /** The figures of each run of a plan. The host does nothing else meanwhile. */
  'run.measure': [RunPlan, readonly RunMetrics[]];
  /** When claims will come true, each after the one before; the run stays where it is, and may go on meanwhile. */
  'run.ahead': [{ readonly waits: readonly Claim[]; readonly withinUs: number }, Ahead];
  /** Goes back to `atUs` on a branch on which nothing was done from then on but `inputs`, and stays there. */
  'run.again': [{ readonly atUs: number; readonly inputs: readonly TimedInput[] }, null];
  /** Gives up whatever the run still has in store: from here on nothing happens but what somebody does. */
  'run.free': [null, null];
  /** Joins the run that the host has going already: a live world's only way to be opened. */
  'run.attach': [null, RunOpened];
  /** Parses and opens a shared link's payload. */
  'run.openLink': [{ readonly link: string }, RunOpened];
  /** The same of a run file's text. */
  'run.openFile': [{ readonly text: string }, RunOpened];
  /** The link (without `#`) that reopens this branch at this moment. */
  'run.link': [null, string];
  /** The same as the text of a file, which holds runs that are too long for a link. */
  'run.file': [null, string];
  'run.hash': [null, string];
  'transport.play': [null, null];
  'transport.pause': [null, null];
  'transport.speed': [{ readonly speed: number }, null];
  'transport.step': [{ readonly by: 'event' | 'message' | 'tick'; readonly back: boolean }, null];
  'transport.runUntil': [RunUntil, null];
  /** Plays these parts in turn, each in its own time, and then stands still or goes on as before. */
  'transport.glide': [{ readonly legs: readonly Leg[]; readonly stops: boolean }, null];
  'transport.seek': [{ readonly atUs: number }, null];
  /** Acts now; when looking back it first makes a branch (`branched` true). */
  'input.give': [WorldInput, { readonly branched: boolean; readonly branch: number }];
  /** Several at once, as one deed: see `giveTogether` in `host/giveTogether.ts`. */
  'input.giveAll': [readonly WorldInput[], { readonly branched: boolean; readonly branch: number }];
  'branch.switch': [{ readonly branch: number }, null];
  'branch.list': [null, readonly BranchCard[]];
  'view.subscribe': [ViewWants, null];
  'inspect.node': [{ readonly node: NodeIndex; readonly topic: InspectTopic }, InspectAnswer];
  'inspect.slot': [{ readonly key: string; readonly seenBy: NodeIndex }, SlotAnswer];
  /** Tries a line such as `redis-cli --cluster reshard …` on a copy of the world: the run goes on without it. */
  'operator.foresee': [{ readonly node: NodeIndex; readonly argv: readonly string[] }, Foresight];
  /** Names of commands and their syntax, for completion in the console. */
  'console.commands': [
    null,
    readonly { readonly name: string; readonly syntax: string; readonly summary: string }[],
  ];
  /** The effects of the directives of a redis.conf, in their order; nothing is changed. */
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
  /** Only for links and run files. */
  readonly shared?: SharedNote;
}

/** Which sections of frames are wanted. Looking never changes the run. */
export interface ViewWants {
  readonly beliefs: boolean;
  readonly slots: boolean;
  /** The node whose view the slots show; -1 = god view. */
  readonly seenBy: NodeIndex;
  readonly packets: boolean;
  /** A shard whose streams summaries are to have, however many others there are. */
  readonly streamsOf?: number;
}

export interface ConsoleReply {
  readonly console: number;
  /** Node that finally answered (after redirects). */
  readonly node: NodeIndex;
  /** Formatted as redis-cli prints to a terminal, binary string decoded as UTF-8 where valid. */
  readonly text: string;
  readonly kind:
    | 'reply'
    | 'error'
    | 'redirect'
    | 'connection'
    /** The output of a program (`redis-cli --cluster`): pieces that join without a break. */
    | 'output'
    /** The program is over. */
    | 'ended';
  /** Of `connection`: the command never reached the server. Of `ended`: the program failed or found nothing to do, and moved no slot. */
  readonly hasFailed?: true;
  /** Of `ended`: the program failed after it had moved some slots. */
  readonly isAborted?: true;
  /** Of `ended`: lines that were typed while the program ran, and that it never read. */
  readonly unreadLines?: number;
}

export interface CrashReport {
  readonly claim: string;
  readonly atUs: number;
  readonly setup: RunSetup;
  readonly inputs: readonly TimedInput[];
  readonly stack: string;
}

/** The workload's results in the virtual second that ended when `second` began. */
export interface ClientSecond {
  readonly second: number;
  readonly ok: number;
  readonly errors: number;
  readonly redirects: number;
  readonly latencyP50Us: number;
  readonly latencyP99Us: number;
}

/** Event name → payload. */
export interface WallEvents {
  'host.ready': { readonly protocolVersion: number; readonly engineVersion: number };
  'transport.state': TransportState;
  /** The buffer is transferred; the page returns it with `frame.return`. */
  frame: { readonly buffer: ArrayBuffer };
  /** `hasSameCards`, in a large run: `nodes` and `shards` are empty, and stand for those that were told last. */
  summary: RunSummary & { readonly hasSameCards?: true };
  /** Appended events; `reset` = forget all former ones (after a seek or branch switch). */
  trace: {
    readonly events: readonly TraceEvent[];
    /** Of a large run: what led to them, and may be folded into other events. */
    readonly causes?: readonly TraceEvent[];
    readonly reset: boolean;
    readonly droppedBefore: number;
  };
  /** Seconds passed for the first time; `reset` = forget all former ones. A live world tells none. */
  'clients.seconds': { readonly seconds: readonly ClientSecond[]; readonly reset: boolean };
  /** The lag at moments that a seek passed without sending frames. `validUntilUs`: forget the samples after it. */
  'lag.passed': { readonly moments: readonly LagMoment[]; readonly validUntilUs: number | null };
  branches: readonly BranchCard[];
  diagnosis: Diagnosis;
  survey: Survey;
  'console.reply': ConsoleReply;
  /** Something could not be shown, and why, in English; the run goes on. */
  problem: { readonly text: string };
  crashed: CrashReport;
}

export type RequestName = keyof Requests;
export type EventName = keyof WallEvents;

export type ToHost =
  | {
      readonly [K in RequestName]: {
        readonly id: number;
        readonly name: K;
        readonly payload: Requests[K][0];
      };
    }[RequestName]
  | { readonly name: 'frame.return'; readonly buffer: ArrayBuffer };

export type ToPage =
  | { readonly kind: 'answer'; readonly id: number; readonly answer: Answer<unknown> }
  | {
      readonly [K in EventName]: {
        readonly kind: 'event';
        readonly name: K;
        readonly payload: WallEvents[K];
      };
    }[EventName];
