/** The parts of a container that all its shells share, and the limits of one evaluation. */
import type { ParsedScript } from 'unbash';
import type { Files } from './Files.ts';
import type { Origins, Place } from './Origins.ts';
import type { Program, Runnable, Shell, Status, Streams } from './Shell.ts';
import type { Steps } from './Steps.ts';
import type { Unknowns } from './Unknowns.ts';

/**
 * Why a script was not evaluated completely.
 *
 * - `missing`: it was not provided, or is not a shell script.
 * - `unsupported`: a command may change the files or the variables in a way that is not modelled.
 * - `wrapper`: a program that is not modelled got a server as an argument.
 * - `endless`: a loop does not end, so the commands after it never run.
 * - `cycle`: a configuration file includes itself.
 */
export type Cause =
  | 'missing'
  | 'syntax'
  | 'unsupported'
  | 'wrapper'
  | 'endless'
  | 'steps'
  | 'depth'
  | 'cycle';

export interface Unread {
  readonly cause: Cause;
  /** The script or the command. */
  readonly name: string;
  readonly at: Place;
}

export interface Machine {
  readonly files: Files;
  readonly origins: Origins;
  readonly unknowns: Unknowns;
  readonly steps: Steps;
  readonly scripts: Map<string, ParsedScript>;
  /** Whether `sh` is dash, whose `echo` expands escapes without `-e`. */
  readonly hasDash: boolean;
  /** Statements, words and commands contain each other, so each reaches the others through this. */
  readonly run: (shell: Shell, node: Runnable, streams: Streams) => Status;
  readonly programOf: (name: string) => Program | undefined;
  /** Decides a condition that depends on an unknown. The same question gets the same answer. */
  readonly ask: (question: string) => boolean;
  readonly onUnread: (unread: Unread) => void;
  readonly progress: Progress;
}

export class Progress {
  /** The shell whose command is running. */
  shell: Shell | null = null;
  commands = 0;
  /** The number of questions so far, by which a loop notices that it depends on an unknown. */
  asked = 0;
  /** The number of tests for a file, which another container may create while a loop waits. */
  fileTests = 0;
  /** Whether `set -e` has met a program with an unknown result, which is assumed to succeed. */
  assumesSuccess = false;
  /** Whether a server or an endless loop runs in the foreground, so that no further command runs. */
  isBlocked = false;
  /** The unknown outputs that were split into words, and so may stand for any number of them. */
  readonly lists = new Set<string>();
}
