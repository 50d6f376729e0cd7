/**
 * The inputs a person or a script can give a run: faults, heals, commands, workload changes.
 * Plain data; node and cut numbers are validated by the engine, never trusted. Faults are described in
 * `faults/faults.table.ts`.
 */
import type { FaultInput, FaultType } from './faults/faults.table.ts';
import type { ForcedError } from './Outside.ts';
import type { ProcessSetup, WorkloadSetup } from './RunSetup.ts';

/** Index of a process in the run's node list (not an identity: a restart without files keeps it). */
export type NodeIndex = number;

export type WorldInput =
  | FaultInput
  | {
      /** One command typed at the console; `argv` are binary strings. */
      readonly type: 'console.command';
      readonly console: number;
      readonly node: NodeIndex;
      readonly argv: readonly string[];
      /** Follow MOVED and ASK, as `redis-cli -c`. */
      readonly follow: boolean;
    }
  /**
   * Ctrl-C: this redis-cli ends, whatever it waits for or listens to; its next command is another's first.
   * A program (`redis-cli --cluster`) can also be told to `stop` where it is, as by Ctrl-Z, and to `continue`.
   */
  | {
      readonly type: 'console.interrupt';
      readonly console: number;
      readonly how?: 'stop' | 'continue';
    }
  | FilesInput
  | ProcessAddInput
  | ProcessCrashInput
  | { readonly type: 'workload.set'; readonly workload: WorkloadSetup }
  /** Median one-way latency between two hosts from now on, whole µs. */
  | { readonly type: 'network.latency'; readonly latencyUs: number }
  | OutsideInput;

/** Files of a real server take the place of a node's own, and it starts with them. */
export interface FilesInput {
  readonly type: 'files.give';
  readonly node: NodeIndex;
  /** A dump, an append-only file, or an append-only folder with its manifest. */
  readonly files: readonly GivenFile[];
}

export interface GivenFile {
  /** Without a folder. */
  readonly name: string;
  /** Its bytes, a character each. */
  readonly text: string;
}

/** A process starts, with an empty directory, and is the next node: numbers are given once. */
export interface ProcessAddInput {
  readonly type: 'process.add';
  readonly process: Omit<ProcessSetup, 'host' | 'files'>;
  /** The machine of a node, or one of its own at this address. */
  readonly on: { readonly node: NodeIndex } | { readonly ip: string };
}

/**
 * The code of a process has failed, and the process ends here, in place of the event that it could not handle.
 * Written by the host when it happens; a replay obeys it before the same could happen again.
 */
export interface ProcessCrashInput {
  readonly type: 'process.crash';
  /** A node; -2 = the simulated clients, -3 = the connections of programs outside. */
  readonly process: NodeIndex;
  /**
   * Events of the run before it: others may share its microsecond. Where a later engine counts otherwise, its
   * microsecond alone decides.
   */
  readonly events: number;
  /** The error that was thrown. */
  readonly error: string;
  /** The command that was being executed, shortened; empty = none. */
  readonly words: readonly string[];
}

/** Inputs from outside a live world: the programs connected to it, and the true time. */
export type OutsideInput =
  | {
      readonly type: 'outside.open';
      /** Numbers of connections are given once. */
      readonly conn: number;
      readonly node: NodeIndex;
      /** `ip:port` of the program, as the node sees it. */
      readonly caller: string;
    }
  | { readonly type: 'outside.data'; readonly conn: number; readonly bytes: string }
  /** The program sends nothing more (`end`), or is gone. */
  | { readonly type: 'outside.close'; readonly conn: number; readonly how: 'end' | 'gone' }
  /** So many more bytes of what the program was sent are out of the bridge's hands. */
  | { readonly type: 'outside.taken'; readonly conn: number; readonly bytes: number }
  /** Adds one-way latency between these nodes and the programs: a link fault, healed like the others. */
  | {
      readonly type: 'outside.slow';
      readonly nodes: readonly NodeIndex[];
      readonly addedUs: number;
    }
  | { readonly type: 'outside.forceError'; readonly forced: ForcedError }
  | { readonly type: 'outside.endErrors' }
  /** The wall clock of every host is off by this much from now on, whole µs. */
  | { readonly type: 'clock.set'; readonly offsetUs: number };

/** Which connections a cut concerns: the cluster bus, or replication and commands. */
export type CutPlane = 'bus' | 'data';

/** An input and the virtual moment it was given. */
export interface TimedInput {
  readonly atUs: number;
  readonly input: WorldInput;
}

/** A fault that is in force on the machine of a process. */
export interface NodeFault {
  readonly type: FaultType;
  readonly node: NodeIndex;
  /** The number that it was given with (µs), added up where it adds up; 0 = it has none. */
  readonly amount: number;
  readonly sinceUs: number;
}

/** A link fault that is in force. */
export interface LinkFault {
  readonly id: number;
  readonly kind: 'cut' | 'slow' | 'lossy';
  readonly from: readonly NodeIndex[];
  readonly to: readonly NodeIndex[];
  readonly ways: 'both' | 'one';
  readonly clients: boolean;
  readonly plane?: CutPlane;
  /** Added µs for `slow`, permille for `lossy`, 0 for `cut`. */
  readonly amount: number;
  readonly sinceUs: number;
}

export type ConsoleCommand = Extract<WorldInput, { type: 'console.command' }>;
