/**
 * The interface through which a subsystem extends a server: table rows, and hooks for a fixed list
 * of phases.
 *
 * `server` calls the phases and imports no subsystem. `assemble.ts` lists the extensions, and the
 * hooks of one phase run in the order of that list (pinned by a test).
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

/**
 * The purpose of a socket, stored in the network's `role` field. `caller` means that this process
 * opened the socket as a RESP client.
 */
export const SocketRole = { caller: 0, client: 1, busOut: 2, busIn: 3, masterLink: 4 } as const;

export interface InfoSection {
  readonly name: string;
  /** Whether INFO prints this section when it is called without arguments. */
  readonly isDefault: boolean;
  /** Returns the section's `name:value` lines, without CRLF. */
  readonly lines: (world: World, server: ServerState) => readonly string[];
}

/**
 * Returned by a gate that has postponed the command or closed the connection. The remaining gates
 * are skipped, and no reply is sent.
 */
export const HELD = { held: true } as const;
export type Held = typeof HELD;

/**
 * A check that runs before a command, in Redis's order (processCommand). The first result that is
 * not null wins.
 */
export type Gate = (call: Call, spec: CommandSpec) => ErrorReply | Held | null;

export interface OrderedGate {
  readonly at: number;
  readonly gate: Gate;
  /**
   * Returns true if the gate would accept every plain command of an ordinary client (see
   * `activity.ts`) until the server is next marked active. If omitted, the gate runs for every
   * command.
   */
  readonly isIdle?: (server: ServerState) => boolean;
}

/** The positions of the gates, in Redis's order. Lower runs first. */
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

/** A hook with its position within a phase. */
export interface OrderedStep {
  readonly at: number;
  readonly step: ServerStep;
  /**
   * Returns true if the step would do nothing now, and will do nothing until the server handles
   * something other than heartbeats and ticks (`markActive`). Idle steps are skipped until then. If
   * omitted, the step is never idle.
   */
  readonly isIdle?: (server: ServerState) => boolean;
  /**
   * Whether plain commands create work for this step. If so, it runs before sleep even when those
   * commands skipped the gates.
   */
  readonly mindsCommands?: true;
}

export interface CronStep extends OrderedStep {
  /** The step only has work in ticks of this period (`isPeriod`) and is idle in between. */
  readonly everyMs?: number;
}

export interface KeyspaceEvent {
  /** Bits that notify-keyspace-events sets: 1 = keyspace channel, 2 = keyevent channel. */
  readonly flags: number;
  readonly event: string;
  readonly db: number;
  readonly key: string;
}

/**
 * The connections of a subsystem: how many count against maxclients, and the size of their buffers.
 */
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
  /** Creates the extension's slice. Runs before any other hook of any extension. */
  readonly create?: ServerStep;
  /**
   * Called when the process starts, to load files and listen. Runs in assembly order, before the
   * first loop iteration.
   */
  readonly boot?: ServerStep;
  /** Called when the data file has been loaded at startup, before any client is served. */
  readonly onBootLoaded?: ServerStep;
  readonly gates?: readonly OrderedGate[];
  readonly beforeSleep?: readonly OrderedStep[];
  readonly cron?: readonly CronStep[];
  /** `onSocket` is called when a socket with one of these roles has events (`SocketBit`s). */
  readonly roles?: readonly number[];
  readonly onSocket?: (world: World, server: ServerState, socket: number, bits: number) => void;
  /** Handles a message that was delivered without a socket (see `SOCKETLESS_MESSAGE`). */
  readonly onParcel?: (world: World, server: ServerState, parcel: number) => void;
  /** Called when a connection is accepted on `port`. Returns true if this extension takes it. */
  readonly onAccept?: (world: World, server: ServerState, socket: number, port: number) => boolean;
  /**
   * Called when a unit of writes has been executed, for each command in order, with its database.
   */
  readonly onPropagate?: (world: World, server: ServerState, db: number, command: Command) => void;
  /** Called after a command was executed, also inside EXEC, with its duration in virtual µs. */
  readonly onCall?: (call: Call, spec: CommandSpec, durationUs: number) => void;
  /**
   * Called instead of `onCall`, `onCommandDone` and `afterReply` after a plain command for which
   * gates were skipped (see `activity.ts`). Omit it if those hooks would do nothing in that case.
   */
  readonly onPlainCommand?: (call: Call, spec: CommandSpec, durationUs: number) => void;
  /** Called when a blocked command has been answered. `durationUs` excludes the wait. */
  readonly onServed?: (call: Call, spec: CommandSpec, durationUs: number) => void;
  /** Notified of every change to the dataset. Only one extension has a listener. */
  readonly dataListener?: DataListener;
  /** Called when a gate has rejected a command with this error, or the command does not exist. */
  readonly onRefusal?: (call: Call, error: string) => void;
  /** Called after every top-level command of any client. */
  readonly onCommandDone?: (call: Call, spec: CommandSpec) => void;
  /**
   * Called after a top-level command and its reply, for follow-up work such as serving clients
   * blocked on keys.
   */
  readonly afterReply?: ServerStep;
  /** Called when a client sends an empty line. */
  readonly onEmptyLine?: (server: ServerState, client: Client) => void;
  readonly onClientClosed?: (world: World, server: ServerState, client: Client) => void;
  /** Called on RESET, which returns the client to the state of a new connection. */
  readonly onClientReset?: (server: ServerState, client: Client) => void;
  /**
   * Called when a client has published a message, after it was delivered to local subscribers.
   * `isShard` is true for a shard channel.
   */
  readonly onPublish?: (
    world: World,
    server: ServerState,
    channel: string,
    text: string,
    isShard: boolean,
  ) => void;
  readonly ownLinks?: (world: World, server: ServerState) => OwnLinks;
  /**
   * Called when the process ends (kill, shutdown, power loss). This is the last chance to read its
   * memory.
   */
  readonly onExit?: (world: World, server: ServerState, isSilent: boolean) => void;
  /** Called when the server has become a master or a replica. */
  readonly onRoleChanged?: ServerStep;
  /** Called for a keyspace event whose class is enabled in notify-keyspace-events. */
  readonly onKeyspaceEvent?: (world: World, server: ServerState, event: KeyspaceEvent) => void;
  /**
   * Called before the configuration file is written. The hook must bring `fileLines` up to date.
   */
  readonly beforeConfigSaved?: (server: ServerState) => void;
  /**
   * Applies a directive that CONFIG SET changed. Returns the reason if it cannot be applied, in
   * which case all directives are rolled back.
   */
  readonly applyConfig?: (world: World, server: ServerState, name: string) => string | null;
  /** Called after CONFIG SET changed a directive. `name` is its current name, never an alias. */
  readonly onConfigSet?: (world: World, server: ServerState, name: string) => void;
}
