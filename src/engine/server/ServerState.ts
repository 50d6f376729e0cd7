/**
 * One redis-server: what the process holds in memory. A restart makes a new one.
 *
 * Subsystems add their slices by declaration merging and create them in their extension's `create`.
 */
import type { NodeKind } from '../../protocol/deployment.ts';
import { clockErrorUs } from '../kernel/Host.ts';
import type { Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import type { CallStats } from './CallStats.ts';
import type { Client } from './Client.ts';
import type { Renamed } from './renamed.ts';
import type { ServerProvenance } from './provenance.ts';

/** Slices of subsystems; each merges its own field. */
// oxlint-disable-next-line typescript/no-empty-interface, typescript/no-empty-object-type
export interface ServerSlices {}

export interface ServerStats {
  commandsProcessed: number;
  connectionsReceived: number;
  rejectedConnections: number;
  netInputBytes: number;
  netOutputBytes: number;
  /** The part of these that replication has. */
  replInputBytes: number;
  replOutputBytes: number;
  /** Reads and writes of clients' sockets. */
  reads: number;
  writes: number;
  keyspaceHits: number;
  keyspaceMisses: number;
  expiredKeys: number;
  evictedKeys: number;
  evictedClients: number;
  syncFull: number;
  syncPartialOk: number;
  syncPartialErr: number;
  unexpectedErrorReplies: number;
  totalErrorReplies: number;
  /** By the command's place in the table of 7.0.15; null = never called. */
  calls: (CallStats | null)[];
  /** Error replies by their first word (INFO errorstats). */
  errors: Map<string, number>;
  forks: number;
  latestForkUs: number;
  /** Times the cron made a client's reply buffer smaller, larger. */
  replyShrinks: number;
  replyExpands: number;
  /** Values and, of flushed databases, keys that were given back in the background. */
  lazyFreed: number;
  /** Saves to disk that were begun. */
  saves: number;
  /** CPU time used, µs. */
  cpuUs: number;
  /** CPU time between the last two ticks that come once a second, for displays; and all that was used by then. */
  cpuLastSecondUs: number;
  cpuThenUs: number;
  /** Commands of the running and of the last full second, for displays. */
  opsThisSecond: number;
  opsLastSecond: number;
  opsSecond: number;
}

export interface ServerState extends ServerSlices {
  readonly process: number;
  readonly kind: NodeKind;
  /** Number of its machine, see `machineProfile`. */
  readonly machine: number;
  readonly random: number;
  /** 40 hex digits, new at every start. */
  readonly runId: string;
  startedUs: number;
  /** Directive → value as CONFIG GET prints it. */
  readonly config: Map<string, string>;
  /** Lines of its configuration file that are no directives with one value: `user NAME`, `rename-command NAME`. */
  fileLines: Readonly<Record<string, string>>;
  /** Commands that have other names here; null = none has. */
  renamed: Renamed | null;
  /** Numbers of hot directives, kept beside `config`. */
  readonly numbers: Record<string, number>;
  clients: Map<number, Client>;
  nextClientId: number;
  /** Clients with output, in the order in which the loop will write them (newest first). */
  pendingWrites: Client[];
  /** Clients to be closed before the loop sleeps: they left too much output unread. */
  closingClients: Client[];
  /** CPU time of the running iteration so far, µs. */
  cpuUs: number;
  /** Virtual µs at which the running iteration began. */
  loopStartUs: number;
  /** When the loop last went to sleep. */
  sleptUs: number;
  /** Deadline of serverCron on the monotonic clock. */
  cronAtUs: number;
  cronLoops: number;
  /** No tick before this one has work that comes once in a period. */
  idleUntilLoop: number;
  /** When the latest serverCron and the one before it began their steps. */
  cronRanUs: number;
  cronBeforeUs: number;
  /** Time between two ticks of serverCron, ms: 1000 / hz, as the latest tick found it. */
  tickMs: number;
  /** Phases without work until somebody marks the server active, see `loop.ts`. */
  idle: number;
  /** Iteration in which it was last marked active: `loopStartUs` then. */
  activeUs: number;
  /** Nothing is under way that could stand in the way of a plain command, see `activity.ts`. */
  canSkipGates: boolean;
  /** Cached wall clock: whole seconds and ms, refreshed by cron and by each command. */
  unixtime: number;
  /** Frozen during a command. */
  commandMs: number;
  /** Changes to the dataset since the last save. */
  dirty: number;
  readonly provenance: ServerProvenance;
  /** Set by replication: expiry, cluster and scripts ask for it more often than for the link. */
  isReplica: boolean;
  isLoading: boolean;
  /** Commands that it executes are appended to a file, see `persistence/aof`. */
  keepsAof: boolean;
  /** Whoever connects must give a password first: the default user has one, or is off. */
  needsLogin: boolean;
  /** CLIENT PAUSE: commands wait until then (wall ms); 0 = not paused. */
  pauseEndMs: number;
  pauseKind: 'none' | 'write' | 'all';
  stats: ServerStats;
  /** Newest log lines. */
  log: LogLine[];
}

/** [virtual µs, level, text]. */
export type LogLine = [number, string, string];

declare module '../kernel/World.ts' {
  interface World {
    /** The server of each process; null while it is not running or not a server. */
    servers: (ServerState | null)[];
  }
}

/** Moment the running iteration has reached: what it sends leaves then. */
export function serverNowUs(server: ServerState): number {
  return server.loopStartUs + Math.ceil(server.cpuUs);
}

const LOG_LINES = 400;

/** From the least important to the most: `loglevel` says where the log begins. */
const LEVELS = ['debug', 'verbose', 'notice', 'warning'] as const;
export type LogLevel = (typeof LEVELS)[number];

/** Appends a line to the server's log, as redis-server would print it without its prefix. */
export function log(world: World, server: ServerState, level: LogLevel, text: string): void {
  const { host } = world.processes[server.process] as Process;
  const atUs = Math.max(world.nowUs, serverNowUs(server));
  // A log shows what its host took for the time.
  logAt(server, atUs + clockErrorUs(world, host), level, text);
}

/** The same for who works in the server's loop and knows no world. */
export function logAt(server: ServerState, atUs: number, level: LogLevel, text: string): void {
  const first = server.config.get('loglevel') ?? 'notice';
  if (LEVELS.indexOf(level) < LEVELS.indexOf(first as LogLevel)) return;
  server.log.push([atUs, level, text]);
  if (server.log.length > LOG_LINES * 2) server.log.splice(0, LOG_LINES);
}
