/**
 * The state of one shell that evaluates a start-up script. Nothing is executed: each program is a
 * function that acts on a simulated file system, and any other program has an unknown result.
 */
import type { AndOr, CompoundList, ParsedScript, PipelineNode, Word } from 'unbash';
import type { Files } from './Files.ts';
import type { Origins, Place } from './Origins.ts';
import { joinPath } from './paths.ts';
import type { Unknowns } from './Unknowns.ts';

/** An exit status, or a question whose answer is yes if the command failed. */
export type Status = number | string;

export interface Streams {
  /** `read` consumes the input line by line. */
  readonly input: { text: string };
  readonly write: (text: string) => void;
  readonly isBackground?: boolean;
}

export interface Call extends Streams {
  readonly name: string;
  readonly args: readonly string[];
  readonly shell: Shell;
}

export type Program = (call: Call) => Status;

export type Runnable = ParsedScript | CompoundList | AndOr | PipelineNode;

/** Expands words in a shell. */
export interface Words {
  readonly shell: Shell;
  /** Expands a word without splitting it, as in an assignment. */
  text(word: Pick<Word, 'value' | 'parts'> | undefined): string;
  /** Expands a word to the source of a regular expression. Its quoted parts match literally. */
  pattern(word: Word, convert?: (text: string) => string): string;
  fields(word: Word): readonly string[];
}

/** The parts of a container that all its shells share. */
export interface Machine {
  readonly files: Files;
  readonly origins: Origins;
  readonly unknowns: Unknowns;
  readonly scripts: Map<string, ParsedScript>;
  /** Statements, words and commands contain each other, so each reaches the others through this. */
  readonly run: (shell: Shell, node: Runnable, streams: Streams) => Status;
  readonly programOf: (name: string) => Program | undefined;
  /** Decides a condition that depends on an unknown. The same question gets the same answer. */
  readonly ask: (question: string) => boolean;
  /** Reports a script that was not provided, could not be evaluated, or has a syntax error. */
  readonly onUnread: (name: string, at: Place, isInvalid?: boolean) => void;
  /** The number of questions so far, by which a loop notices that it depends on an unknown. */
  asked: number;
  steps: number;
  /** Whether a server has started in the foreground, so that no further command runs. */
  isBlocked: boolean;
}

export class Shell {
  readonly machine: Machine;
  variables: Map<string, readonly string[]>;
  exported: Set<string>;
  functions = new Map<string, { body: Runnable; source: string }>();
  /** The values that `local` has hidden in the running function. */
  hidden = new Map<string, readonly string[] | undefined>();
  /** `$0`, followed by the positional parameters. */
  parameters: readonly string[] = ['sh'];
  folder: string;
  status: Status = 0;
  jump: 'exit' | 'return' | 'break' | 'continue' | null = null;
  /** The number of loops that `break` or `continue` has yet to leave. */
  loopsToLeave = 0;
  /** Whether `set -e` is on, and whether a condition is running, in which it has no effect. */
  exitsOnError = false;
  isInCondition = false;
  depth = 0;
  /** The running script, and the offset of the running command in it. */
  source = '';
  offset = 0;
  /** The place of the command that started the script. */
  caller: Place;

  constructor(
    machine: Machine,
    environment: Iterable<[string, string]>,
    folder: string,
    at: Place,
  ) {
    this.machine = machine;
    this.variables = new Map([...environment].map(([name, value]) => [name, [value]]));
    this.exported = new Set(this.variables.keys());
    this.folder = folder;
    this.caller = at;
  }

  /** The place of the running command in the user's files. */
  get at(): Place {
    const start = this.source.lastIndexOf('\n', this.offset) + 1;
    const end = this.source.indexOf('\n', this.offset);
    const line = this.source.slice(start, end < 0 ? undefined : end);
    return (line.trim() === '' ? undefined : this.machine.origins.placeOf(line)) ?? this.caller;
  }

  get isStopped(): boolean {
    return this.jump !== null || this.machine.isBlocked;
  }

  get(name: string): string | undefined {
    return this.variables.get(name)?.[0];
  }

  pathOf(path: string): string {
    return joinPath(this.folder, path);
  }

  isSuccess(status: Status): boolean {
    return typeof status === 'number' ? status === 0 : !this.ask(status);
  }

  ask(question: string): boolean {
    this.machine.asked++;
    return this.machine.ask(question);
  }

  subshell(): Shell {
    const copy = this.child(this.parameters);
    const { source, offset, status, exitsOnError, isInCondition } = this;
    return Object.assign(copy, {
      source,
      offset,
      status,
      exitsOnError,
      isInCondition,
      variables: new Map(this.variables),
      exported: new Set(this.exported),
      functions: new Map(this.functions),
    });
  }

  /** Returns the shell of another process, which has only the exported variables. */
  child(parameters: readonly string[]): Shell {
    const child = new Shell(this.machine, [], this.folder, this.at);
    const variables = new Map([...this.variables].filter(([name]) => this.exported.has(name)));
    const exported = new Set(this.exported);
    return Object.assign(child, { variables, exported, parameters, depth: this.depth + 1 });
  }
}
