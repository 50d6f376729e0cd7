/**
 * The servers that were started in a lab's terminals, and the hooks of `engine/terminal`, which is
 * loaded only for a run that has terminal inputs.
 */
import { must } from '../../base/assert.ts';
import type { Result } from '../../base/Result.ts';
import type { Directives } from '../../protocol/Directives.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { TerminalInput } from '../../protocol/terminal/TerminalInput.ts';
import type { Completion, ListedFile, TerminalView } from '../../protocol/terminal/TerminalView.ts';
import type { TypedCommand } from '../../protocol/TypedData.ts';
import type { World } from './World.ts';
import type { Process } from './Process.ts';

/** How a node was last started. All paths are absolute, or empty if there is no such file. */
export interface Launch {
  readonly machine: number;
  readonly pid: number;
  /** The port of the cluster bus, or 0. */
  readonly busPort: number;
  readonly terminal: number;
  readonly isDaemon: boolean;
  /** Whether the log goes to a terminal. */
  readonly showsBanner: boolean;
  argv: readonly string[];
  /** The configuration that `redis-server -` has read from standard input, as a binary string. */
  readonly input: string;
  /** The directory in which the command was typed. */
  readonly startDirectory: string;
  /** The directory that `dir` has chosen. */
  directory: string;
  /** A new directory with the same path does not replace a process's working directory. */
  isDirectoryRemoved: boolean;
  readonly configPath: string;
  logPath: string;
  pidPath: string;
  nodesConfPath: string;
  /** The name of the RDB file and the start of the AOFs' paths, because servers can share a directory. */
  readonly rdbName: string;
  readonly aofPrefix: string;
  /** The number of lines of `ServerState.logCount` that have been printed. */
  printedLines: number;
  /** How often each message has been logged in one second. */
  readonly repeats: { second: number; readonly counts: Map<string, number> };
  /** The signal that has asked the server to shut down. */
  signal: 'TERM' | 'INT' | null;
  hasLoadedData: boolean;
  /** Whether the server loads its AOF although its snapshot is newer. */
  ignoresSnapshot: boolean;
  hasHinted: boolean;
}

declare module './World.ts' {
  interface World {
    /** The launch of each node, by its index. Undefined outside a lab. */
    lab: Map<number, Launch> | undefined;
  }
}

/** The commands that redis-cli has sent from the terminals. */
export interface TerminalCommands {
  readonly commands: readonly TypedCommand[];
  /** Whether they are newer than the console's. */
  readonly areLatest: boolean;
}

export interface TerminalRuntime {
  giveInput(world: World, input: TerminalInput): Result<null, RequestError>;
  /** Starts a node with its last command line. */
  restart(world: World, node: number, once: Directives): void;
  /** Stops a node's service, or else sends SIGTERM to its server. */
  stop(world: World, node: number): void;
  /** Whether a service would start a node again after SIGKILL. */
  restartsAfterKill(world: World, node: number): boolean;
  /** The directives with which a node would start now, or null if its files have an error. */
  readDirectives(world: World, node: number): Directives | null;
  /** Writes directives into a node's configuration. `isComplete` also removes all other lines. */
  writeDirectives(world: World, node: number, directives: Directives, isComplete: boolean): boolean;
  /** Whether a node's latest `bind` directive includes this address. */
  isBoundTo(world: World, node: number, ip: string, isBus?: boolean): boolean;
  /** Whether a running server could listen on the addresses of this `bind` value. */
  canBind(world: World, node: number, bind: string): boolean;
  /** Creates a running server's nodes.conf again if it was removed or overwritten. */
  restoreNodesConf(world: World, node: number): void;
  /** Resolves the symbolic links in a path on a node's machine. */
  realPath(world: World, node: number, path: string): string;
  printLog(world: World, node: number): void;
  onDataLoaded(world: World, node: number): void;
  continueProcess(world: World, node: number): void;
  onServerExit(world: World, node: number): void;
  /** Receives the output of `redis-cli --cluster`, and its exit status once it has ended. */
  onOperatorOutput(world: World, pid: number, text: string, status: number | null): void;
  endProcesses(world: World): void;
  onPowerCut(world: World, machine: number): void;
  boot(world: World, machine: number): void;
  /** The address of a host name in a lab, for a caller on host `from`. */
  lookUp(world: World, from: number, name: string): string | undefined;
  /** The process through which a program of a lab connects. */
  shellOf(world: World, pid: number): Process | undefined;
  views(world: World): readonly TerminalView[];
  commands(world: World): TerminalCommands;
  complete(world: World, terminal: number, line: string): Completion;
  listFiles(world: World, machine?: number): readonly ListedFile[];
  readFile(world: World, path: string, machine?: number): string | null;
}

export const loadedTerminals: { runtime: TerminalRuntime | null } = { runtime: null };

export function terminalRuntime(): TerminalRuntime {
  return must(loadedTerminals.runtime, 'the shell is loaded');
}

export function launchOf({ lab }: World, node: number): Launch | undefined {
  return lab?.get(node);
}
