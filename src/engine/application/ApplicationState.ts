/** The state of a user's application, as plain data. Copies of the world share the entries of its rings and maps. */
import type { SlotRoute } from '../clients/readSlotRanges.ts';
import { ChunkedMap } from '../../base/ChunkedMap.ts';
import { randomStream } from '../../base/random.ts';
import { Ring } from '../../base/Ring.ts';
import type {
  ApplicationSetup,
  ApplicationSummary,
  ProgramError,
} from '../../protocol/Application.ts';
import type { World } from '../kernel/World.ts';
import type { ProgramCall } from './program/readCall.ts';

export interface ProgramRecord {
  readonly name: string;
  readonly json: string;
  /** See `identityOf`. */
  readonly identity: string;
  readonly request: number;
  readonly instance: number;
  readonly atUs: number;
  readonly wallMs: number;
}

/** One call of a request. */
export interface RequestCall {
  /** Identifies the call in timers, on connections and in the ledger. */
  readonly id: number;
  readonly call: ProgramCall;
  readonly line: number | null;
  readonly atUs: number;
  /** When the program got the result, or -1. */
  endUs: number;
  reply: string | null;
  /** The command was wrong, the node's state prevented it, or no reply arrived. */
  error: 'command' | 'unavailable' | 'connection' | null;
  node: number;
  keys: readonly string[];
  /** Whether the node lacked a write of a key that was acknowledged before this read was sent. */
  isStale: boolean;
  /** The last pause of the instance while it waited for the result. */
  pause: { readonly fromUs: number; readonly toUs: number } | null;
}

export interface RequestHistory {
  readonly number: number;
  readonly instance: number;
  readonly startUs: number;
  readonly steps: RequestCall[];
  outcome: string | null;
  isFailed: boolean;
}

/** A request's connection to one node. `conn` is -1 once it was lost. */
export interface Link {
  readonly endpoint: number;
  conn: number;
}

export interface Request extends RequestHistory {
  readonly seed: number;
  readonly startWallMs: number;
  /** The results that the program has received, in order. */
  readonly results: { readonly index: number; readonly json: string; readonly wallMs: number }[];
  links: Link[];
  /** The link of each client's previous command, and of its WATCH. */
  readonly lastLinks: Map<string, Link>;
  readonly watchLinks: Map<string, Link>;
}

/** A call that has no result yet. */
export interface PendingCall {
  readonly request: Request;
  readonly step: RequestCall;
  link: Link | null;
  repliesLeft: number;
  redirectsLeft: number;
  /** The first error among the replies to a transaction. */
  firstError: string | null;
  /** The last acknowledged writes of the keys when the call was sent. */
  expected: readonly number[];
  /** The result that the call's timer delivers, as JSON. */
  result: string | null;
}

/** The reason why a command cannot be sent. */
export interface Refusal {
  readonly kind: RequestCall['error'];
  readonly text: string;
}

export interface Instance {
  /** The first route that contains a slot applies. */
  routes: readonly SlotRoute[];
  /** Selects the node or Sentinel that the instance asks for its routes. */
  cursor: number;
  refreshUs: number;
  /** The connection of the refresh in progress, or -1. */
  refreshConn: number;
  /** The replicas that a Sentinel last reported as reachable. */
  replicas: readonly number[];
  /** The calls whose timers expired during a pause. */
  deferred: number[];
  succeeded: number;
  failed: number;
  /** When the instance last sent a command to each node. */
  readonly sentUs: Map<number, number>;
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
  /** Whether the instances also ask the Sentinels for the replicas. */
  readsReplicas: boolean;
  readonly running: Map<number, Request>;
  readonly pending: Map<number, PendingCall>;
  readonly records: Ring<ProgramRecord>;
  /** The ended requests that recorded a value, by number. */
  readonly recorded: ChunkedMap<RequestHistory>;
  readonly recent: Ring<RequestHistory>;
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
    // A real client is configured for this before its first read.
    readsReplicas: /\.\s*replica\b/.test(setup.source),
    running: new Map(),
    pending: new Map(),
    records: new Ring(),
    recorded: new ChunkedMap(),
    recent: new Ring(),
    outcomes: new Map(),
    tallies: new Ring(),
    tally: null,
    acked: new ChunkedMap(),
    database: new ChunkedMap(),
    databaseFreeUs: [],
    historyBytes: 0,
  };
}

export function createInstance(cursor: number): Instance {
  return {
    routes: [],
    cursor,
    refreshUs: Infinity,
    refreshConn: -1,
    replicas: [],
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
