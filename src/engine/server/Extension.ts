/**
 * How a subsystem joins a server: rows for the tables and functions on a fixed list of phases.
 *
 * `server` calls phases and imports no subsystem; `assemble.ts` has the list, and the order of
 * functions on one phase is the order of that list (pinned by a test).
 */
import type { World } from '../kernel/World.ts';
import type { Client } from './Client.ts';
import type { Command } from './Command.ts';
import type { Call, CommandSpec } from './CommandSpec.ts';
import type { ConfigSpec } from './config.ts';
import type { DebugCommand } from './DebugCommand.ts';
import type { ErrorReply } from './Reply.ts';
import type { DataListener } from './DataListener.ts';
import type { ServerState } from './ServerState.ts';

/** Uses of a socket; a number in the network's `role` column. `caller`: we opened it, to speak RESP as clients do. */
export const SocketRole = { caller: 0, client: 1, busOut: 2, busIn: 3, masterLink: 4 } as const;

export interface InfoSection {
  readonly name: string;
  /** Printed for plain INFO. */
  readonly isDefault: boolean;
  /** Lines `name:value`, without CRLF. */
  readonly lines: (world: World, server: ServerState) => readonly string[];
}

/**
 * The answer of a gate that has postponed the command, or whose work has closed the connection: no gate behind
 * it is asked, and nothing is replied.
 */
export const HELD = { held: true } as const;
export type Held = typeof HELD;

/** Checks before a command runs, in Redis's order (processCommand); the first that is not null wins. */
export type Gate = (call: Call, spec: CommandSpec) => ErrorReply | Held | null;

export interface PlacedGate {
  readonly at: number;
  readonly gate: Gate;
  /**
   * True: it lets every plain command of an ordinary client pass (see `activity.ts`), and will until somebody
   * marks the server active. Left out: it has to be asked each time.
   */
  readonly isIdle?: (server: ServerState) => boolean;
}

/** Places of the gates in Redis's order; lower runs first. */
export const GateOrder = {
  protectedCommand: 10,
  auth: 20,
  noMulti: 30,
  acl: 40,
  clusterRedirect: 50,
  maxmemory: 70,
  diskError: 80,
  minReplicas: 90,
  readOnlyReplica: 100,
  pubsubContext: 110,
  masterDown: 120,
  loading: 130,
  busy: 140,
  replicaKeyspace: 160,
  clientPause: 170,
} as const;

/** Steps before the loop sleeps, in Redis's order (beforeSleep); lower runs first. */
export const SleepOrder = {
  blockedDeadlines: 5,
  clusterTodo: 10,
  fastExpire: 20,
  waiters: 30,
  unblockedClients: 35,
  getAck: 40,
  failover: 45,
  blockedOnKeys: 50,
  appendOnlyFile: 60,
  writeReplies: 70,
  closeAsap: 80,
  trimBacklog: 90,
} as const;

/** Steps of serverCron, in Redis's order; lower runs first. */
export const CronOrder = {
  clients: 10,
  databases: 20,
  children: 30,
  savePoints: 40,
  closeAsap: 50,
  pausedClients: 60,
  replication: 70,
  cluster: 80,
  sentinel: 90,
} as const;

export type ServerStep = (world: World, server: ServerState) => void;

/** A function on a phase. */
export interface PlacedStep {
  readonly at: number;
  readonly step: ServerStep;
  /**
   * True: called now, the step would do nothing, nor will it until something else happens to this server
   * than heartbeats and ticks (`markActive`). Such steps are not called meanwhile. Left out: it is never idle.
   */
  readonly isIdle?: (server: ServerState) => boolean;
  /** Plain commands give it work: before sleep it is called after them, even where gates are skipped. */
  readonly mindsCommands?: true;
}

export interface CronStep extends PlacedStep {
  /** It works only in ticks of this period (`isPeriod`), and between them it is idle. */
  readonly everyMs?: number;
}

export interface KeyspaceEvent {
  /** Bits that notify-keyspace-events sets: 1 = keyspace channel, 2 = keyevent channel. */
  readonly flags: number;
  readonly event: string;
  readonly db: number;
  readonly key: string;
}

/** Connections of a subsystem: as many count against maxclients, and what their buffers take. */
export interface OwnLinks {
  readonly connections: number;
  readonly bytes: number;
}

export interface ServerExtension {
  readonly name: string;
  readonly commands?: readonly CommandSpec[];
  /** Subcommands of DEBUG. */
  readonly debug?: readonly DebugCommand[];
  readonly configs?: readonly ConfigSpec[];
  readonly info?: readonly InfoSection[];
  /** Makes the slice; runs before any other hook of any extension. */
  readonly create?: ServerStep;
  /** The process starts: load files, listen. Runs in assembly order, before the first loop. */
  readonly boot?: ServerStep;
  /** The file that the process started with is loaded; nobody has been served yet. */
  readonly onBootLoaded?: ServerStep;
  readonly gates?: readonly PlacedGate[];
  readonly beforeSleep?: readonly PlacedStep[];
  readonly cron?: readonly CronStep[];
  /** A socket of one of these roles has events (`SocketBit`s). */
  readonly roles?: readonly number[];
  readonly onSocket?: (world: World, server: ServerState, socket: number, bits: number) => void;
  /** A message that came without a socket has its turn (`PARCEL`). */
  readonly onParcel?: (world: World, server: ServerState, parcel: number) => void;
  /** A connection was accepted on `port`; true = it is ours. */
  readonly onAccept?: (world: World, server: ServerState, socket: number, port: number) => boolean;
  /** A unit of writes was executed: `commands` in order, each with its database. */
  readonly onPropagate?: (world: World, server: ServerState, db: number, command: Command) => void;
  /** A command was executed, also inside EXEC, in so many virtual µs. */
  readonly onCall?: (call: Call, spec: CommandSpec, durationUs: number) => void;
  /**
   * In place of `onCall`, `onCommandDone` and `afterReply`, after a plain command for which gates were skipped
   * (see `activity.ts`). Left out: they would do nothing then.
   */
  readonly onPlainCommand?: (call: Call, spec: CommandSpec, durationUs: number) => void;
  /** A command that had waited was answered; `durationUs` is its time without the wait. */
  readonly onServed?: (call: Call, spec: CommandSpec, durationUs: number) => void;
  /** Is told of every change of the data set. Only one extension has it. */
  readonly dataListener?: DataListener;
  /** A gate has refused a command with this error, or there is no such command. */
  readonly onRefusal?: (call: Call, error: string) => void;
  /** After every top-level command of any client. */
  readonly onCommandDone?: (call: Call, spec: CommandSpec) => void;
  /** After a top-level command and its reply: work that the command left (keys that others wait for). */
  readonly afterReply?: ServerStep;
  /** A client sent a line without words. */
  readonly onEmptyLine?: (server: ServerState, client: Client) => void;
  readonly onClientClosed?: (world: World, server: ServerState, client: Client) => void;
  /** RESET: the client is as a new connection. */
  readonly onClientReset?: (server: ServerState, client: Client) => void;
  /** A client published; local listeners have heard it. `isShard`: to a shard channel. */
  readonly onPublish?: (
    world: World,
    server: ServerState,
    channel: string,
    text: string,
    isShard: boolean,
  ) => void;
  readonly ownLinks?: (world: World, server: ServerState) => OwnLinks;
  /** The process ends (kill, shutdown, power cut): last look at its memory. */
  readonly onExit?: (world: World, server: ServerState, isSilent: boolean) => void;
  /** The server became a master or a replica. */
  readonly onRoleChanged?: ServerStep;
  /** Something happened to a key (notify-keyspace-events), and its class is wanted. */
  readonly onKeyspaceEvent?: (world: World, server: ServerState, event: KeyspaceEvent) => void;
  /** The configuration file is about to be written: `fileLines` must tell how things are now. */
  readonly beforeConfigSaved?: (server: ServerState) => void;
  /** CONFIG SET changed a directive: the reason if it cannot be put in force; all are then as before. */
  readonly applyConfig?: (world: World, server: ServerState, name: string) => string | null;
  /** CONFIG SET changed a directive (named by its present name, never by an alias). */
  readonly onConfigSet?: (world: World, server: ServerState, name: string) => void;
}
