/** A node's scripts and functions, for the inspector. Words of commands are binary strings. */

/** A command of a script. */
export interface ScriptStep {
  readonly argv: readonly string[];
  /** `wrote`: it changed data. */
  readonly outcome: 'read' | 'wrote' | 'failed';
}

/** One run of a script. */
export interface ScriptRecord {
  /** A script's SHA1, or a function's name. */
  readonly name: string;
  readonly isEval: boolean;
  readonly startUs: number;
  /** Null while it runs. */
  durationUs: number | null;
  /** The first of its commands, shortened. */
  readonly steps: ScriptStep[];
  commands: number;
  /** Commands that changed data, and the first key among them. */
  writes: number;
  firstKey: string | null;
  /** The error that it answered. */
  error: string | null;
}

export interface ScriptRunView extends Readonly<ScriptRecord> {
  /** Counts the runs of this process, from 1. */
  readonly number: number;
  /** The beginning of a script's text; empty for a function, and after SCRIPT FLUSH. */
  readonly text: string;
}

export interface ScriptViews {
  /** Scripts in its cache. */
  readonly cached: number;
  /** The first of its libraries, with the names of their first functions. */
  readonly libraries: readonly { readonly name: string; readonly functions: readonly string[] }[];
  /** The latest runs, newest first. */
  readonly runs: readonly ScriptRunView[];
}
