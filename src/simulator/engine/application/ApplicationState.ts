/** The state of a user's application, as plain data. Copies of the world share the entries of its rings and maps. */
import { ChunkedMap } from '../../../model/base/ChunkedMap.ts';
import { randomStream } from '../../../model/base/random.ts';
import { Ring } from '../../../model/base/Ring.ts';
import type {
  ApplicationSetup,
  ApplicationSummary,
  ProgramError,
  ApplicationFinish,
  UnappliedSetting,
} from '../../../model/protocol/Application.ts';
import type { World } from '../kernel/World.ts';
import type { ApplicationStep } from './ApplicationStep.ts';
import type { CallAnswer } from './program/messages.ts';
import type { Subscriber } from './pubsub/Subscriber.ts';
import type { ScriptCommand } from './program/readClientAction.ts';
import type { StepFault } from '../../../model/protocol/ProgramSteps.ts';
import { type HistoryFindings, createFindings } from './program/HistoryReader.ts';
import { nextCallId } from '../ledger/executions.ts';
import { compileProgram, type CompiledProgram } from './program/compileProgram.ts';
import type { Runner, ClientLink } from './Runner.ts';
import type { ProgramRecord } from './program/ProgramRecord.ts';

export interface ApplicationRequest {
  readonly number: number;
  readonly instance: number;
  readonly startUs: number;
  /** The start of the chain of `ApplicationStep.previous`, or -1. */
  lastStep: number;
  outcome: string | null;
  isFailed: boolean;
}

/** A step whose result the program has not received yet. */
export interface PendingCall {
  readonly runner: Runner;
  readonly step: ApplicationStep;
  link: ClientLink | null;
  repliesLeft: number;
  redirectsLeft: number;
  /** The errors among the replies so far, each with its position. */
  errors: [number, string][];
  /** The last acknowledged writes of the keys when the call was sent. */
  expected: readonly number[];
  /** Whether the client sends the call again once it has failed. */
  mayResend: boolean;
  /** The result that the call's timer delivers. */
  result: CallAnswer | null;
}

/** The reason why a command cannot be sent. */
export interface CommandRefusal {
  readonly kind: ApplicationStep['error'];
  readonly text: string;
}

export interface Instance {
  /** The runner of a program with `start`. */
  runner: Runner | null;
  isDown: boolean;
  /** The stamp of the timer that starts it. */
  starts: number;
  /** The subscribers do not connect before this time. */
  offlineUntilUs: number;
  /** The work of the runner in one simulated second. */
  load: { readonly second: number; steps: number; calls: number };
  /** The latest step of the background that was not a sleep, or -1. */
  lastStep: number;
  /** The calls whose results arrived during a pause. */
  deferred: number[];
  succeeded: number;
  failed: number;
  /** When the instance last sent a command to each node. */
  readonly sentUs: Map<number, number>;
  keptRoutes?: KeptRoute[];
}

/** The server that a client with `commandTimeout` uses for as long as a connection stays open. */
export interface KeptRoute {
  readonly client: number;
  readonly target: string;
  readonly endpoint: number;
  /** In Cluster, 1 for each slot that the client sends there. */
  readonly slots: Uint8Array | null;
  conn: number;
  /**
   * Whether the connection carries no commands. A client of the top level outlives the connections of
   * the requests' sandboxes, so this one stands for its real connection.
   */
  readonly isSpare: boolean;
  isAwaitingReply: boolean;
}

/** The requests that ended in one interval. */
export interface Tally {
  readonly fromUs: number;
  readonly toUs: number;
  readonly hasServed: boolean;
  readonly hasFailed: boolean;
}

export interface ApplicationState {
  setup: ApplicationSetup;
  phase: ApplicationSummary['phase'];
  error: ProgramError | null;
  readonly stream: number;
  /** When the next request starts, or -1. */
  arrivalUs: number;
  started: number;
  readonly instances: Instance[];
  readonly running: Map<number, ApplicationRequest>;
  /** The runners of the callers that have a sandbox to themselves. */
  readonly runners: Map<number, Runner>;
  readonly pending: Map<number, PendingCall>;
  /** The owner of each open connection for commands. */
  readonly linkOwners: Map<number, { readonly runner: Runner; readonly client: number }>;
  readonly subscribers: Map<number, Subscriber>;
  subscribersAdded: number;
  /** When the next TCP keepalive probes are due. */
  keepaliveUs: number;
  /** The commands that `setup` has defined. */
  readonly scripts: Map<string, ScriptCommand>;
  readonly unapplied: Map<string, UnappliedSetting>;
  stepFaults: StepFault[];
  readonly records: Ring<ProgramRecord>;
  /** The steps from the ID `firstStep`, with null for a pending one. */
  readonly steps: Ring<ApplicationStep | null>;
  firstStep: number;
  stepBytes: number;
  /** The latest requests, up to number `started`, with null for a running one. */
  readonly requests: Ring<ApplicationRequest | null>;
  /** `setup` and `finalCheck`, once they have ended. */
  readonly otherCallers: Map<number, ApplicationRequest>;
  /** The numbers of the requests that ended last. */
  readonly recent: number[];
  /** The statements that have run, as in `CompiledProgram.statementLines`. */
  readonly ran: Uint8Array;
  /** The time of the latest record or database write. */
  lastWorkUs: number;
  /** When a worker last took a new job from a queue. */
  lastPopUs: number;
  finish: ApplicationFinish | null;
  readonly finalFindings: HistoryFindings;
  /** The lists and streams that the program takes jobs from. */
  readonly queues: Set<string>;
  readonly outcomes: Map<string, number>;
  readonly tallies: Ring<Tally>;
  tally: Tally | null;
  /** The last acknowledged write of each key. */
  readonly acked: ChunkedMap<number>;
  readonly database: ChunkedMap<string>;
  /** When each of the database's connections is free again. */
  readonly databaseFreeUs: number[];
  historyBytes: number;
}

declare module '../kernel/World.ts' {
  interface World {
    application: ApplicationState | undefined;
  }
}

export function createApplication(world: World, setup: ApplicationSetup): ApplicationState {
  return {
    setup,
    phase: 'setup',
    error: null,
    stream: randomStream(world.random, 'application'),
    arrivalUs: -1,
    started: 0,
    instances: [],
    running: new Map(),
    runners: new Map(),
    pending: new Map(),
    linkOwners: new Map(),
    subscribers: new Map(),
    subscribersAdded: 0,
    keepaliveUs: -1,
    scripts: new Map(),
    unapplied: new Map(),
    stepFaults: [],
    records: new Ring(),
    steps: new Ring(),
    firstStep: nextCallId(world),
    stepBytes: 0,
    requests: new Ring(),
    otherCallers: new Map(),
    recent: [],
    ran: new Uint8Array(compileProgram(setup.source).statementLines.length),
    lastWorkUs: -1,
    lastPopUs: -1,
    finish: null,
    finalFindings: createFindings(),
    queues: new Set(),
    outcomes: new Map(),
    tallies: new Ring(),
    tally: null,
    acked: new ChunkedMap(),
    database: new ChunkedMap(),
    databaseFreeUs: [],
    historyBytes: 0,
  };
}

export function createInstance(): Instance {
  return {
    runner: null,
    isDown: false,
    starts: 0,
    offlineUntilUs: 0,
    load: { second: 0, steps: 0, calls: 0 },
    lastStep: -1,
    deferred: [],
    succeeded: 0,
    failed: 0,
    sentUs: new Map(),
  };
}

/** The application of a world that is known to have one. */
export function applicationOf(world: World): ApplicationState {
  return world.application as ApplicationState;
}

export function instanceAt(world: World, index: number): Instance {
  return applicationOf(world).instances[index] as Instance;
}

export function programOf(world: World): CompiledProgram {
  return compileProgram(applicationOf(world).setup.source);
}
