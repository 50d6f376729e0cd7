/** The JavaScript interpreter as the engine sees it. `src/sandbox` implements it with QuickJS. */

/** The file name of the user's source in stack traces. */
export const PROGRAM_FILE = 'program.js';

/** A copy of the interpreter's whole state. */
export type SandboxImage = readonly Uint8Array[];

export interface SandboxHost {
  /** The value of `Date.now()`. */
  readonly nowMs: number;
  /** Answers a JSON message of the prelude with JSON. */
  onMessage(json: string): string;
  /** Counts executed steps, and returns whether the program must be interrupted. */
  onSteps(steps: number): boolean;
  onOutOfMemory(): void;
}

export interface Sandbox {
  /** Continues from an image, or from the state in which only the prelude has run. */
  restore(image?: SandboxImage): void;
  save(): SandboxImage;
  /** Runs the source's top level. An exception is passed to the prelude's `fail`. */
  load(source: string, host: SandboxHost): void;
  /** Passes JSON to the prelude's `receive`. An exception is passed to its `fail`. */
  send(json: string, host: SandboxHost): void;
  /** Runs at most `count` promise callbacks, and returns how many ran. */
  runJobs(count: number, host: SandboxHost): number;
}
