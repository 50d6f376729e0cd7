/**
 * The state of one shell that evaluates a start-up script. Nothing is executed: each program is a
 * function that acts on a simulated file system, and any other program has an unknown result.
 */
import type { AndOr, CompoundList, ParsedScript, PipelineNode, Word } from 'unbash';
import type { Files } from '../../twin/shell/Files.ts';
import type { Origins, Place } from '../../twin/shell/Origins.ts';
import { joinPath } from '../paths.ts';
import type { Cause, Progress, Unread } from '../../twin/shell/Progress.ts';
import { ScriptLimit, type Steps } from '../Steps.ts';
import { digestOf, hasUnknownOutput, type Unknowns } from '../../twin/shell/Unknowns.ts';

/** A command's exit status. If that is unknown, a string names the condition under which it fails. */
export type ExitStatus = number | string;

export interface Streams {
  /** A program consumes what it reads. */
  readonly input: { text: string };
  readonly write: (text: string) => void;
  /** Absent unless standard error was redirected. */
  readonly writeError?: ((text: string) => void) | undefined;
  readonly isBackground?: boolean | undefined;
}

export interface Call extends Streams {
  readonly name: string;
  readonly args: readonly string[];
  readonly shell: Shell;
}

export type Program = (call: Call) => ExitStatus;

export type Runnable = ParsedScript | CompoundList | AndOr | PipelineNode;

/** Expands words in a shell. */
export interface Words {
  readonly shell: Shell;
  /** Expands a word without splitting it, as in an assignment. */
  text(word: Pick<Word, 'value' | 'parts'> | undefined, isQuoted?: boolean): string;
  /** Expands a word to a pattern, in which a backslash precedes each quoted special character. */
  pattern(word: Word): string;
  fields(word: Word): readonly string[];
}

/** The parts of a container that all its shells share. */
export interface Machine {
  readonly files: Files;
  readonly origins: Origins;
  readonly unknowns: Unknowns;
  readonly steps: Steps;
  readonly scripts: Map<string, ParsedScript>;
  /** Whether `sh` is dash, whose `echo` expands escapes without `-e`. */
  readonly hasDash: boolean;
  /** Statements, words and commands contain each other, so each reaches the others through this. */
  readonly run: (shell: Shell, node: Runnable, streams: Streams) => ExitStatus;
  readonly programOf: (name: string) => Program | undefined;
  /** Decides a condition that depends on an unknown. The same question gets the same answer. */
  readonly ask: (question: string, fullText?: string) => boolean;
  readonly onUnread: (unread: Unread) => void;
  readonly progress: Progress;
}

export type Option = 'errexit' | 'nounset' | 'pipefail' | 'noglob' | 'allexport';

const DEPTH_MAX = 40;
/** The shell or the image sets these variables, with values that the files do not show. */
const PROVIDED =
  /^(?:[$!_-]|S?RANDOM|E?UID|PPID|HOME|PATH|SHELL|SHLVL|SECONDS|LINENO|OLDPWD|OSTYPE|OPTIND|FUNCNAME|PIPESTATUS|EPOCH\w+|BASH(?:PID|_VERS\w+)?)$/;

export class Shell {
  readonly machine: Machine;
  variables: Map<string, readonly string[]>;
  exported: Set<string>;
  /** An `opaque` variable, such as an associative array, has an unknown value whatever is assigned to it. */
  attributes = new Map<string, 'readonly' | 'opaque'>();
  functions = new Map<string, { body: Runnable; source: string }>();
  /** The values that `local` has hidden in the running function. Null outside a function. */
  hidden: Map<string, SavedVariable> | null = null;
  /** `$0`, followed by the positional parameters. */
  parameters: readonly string[] = ['sh'];
  options = new Set<Option>();
  isBash = true;
  folder: string;
  status: ExitStatus = 0;
  jump: 'exit' | 'return' | 'break' | 'continue' | null = null;
  /** The status of `exit` or `return`. */
  jumpStatus: ExitStatus = 0;
  /** The number of running loops, and of those that `break` or `continue` has yet to leave. */
  loops = 0;
  loopsToLeave = 0;
  canReturn = false;
  /** Whether a condition is running, in which `set -e` has no effect. */
  isInCondition = false;
  assignments = 0;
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
    this.variables.set('IFS', [' \t\n']);
    this.folder = folder;
    this.caller = at;
  }

  /** The place of the running command in the user's files. */
  get at(): Place {
    const start = this.source.lastIndexOf('\n', this.offset) + 1;
    const end = this.source.indexOf('\n', this.offset);
    const line = this.source.slice(start, end < 0 ? undefined : end);
    this.machine.steps.add(line.length / 256);
    return (line.trim() === '' ? undefined : this.machine.origins.placeOf(line)) ?? this.caller;
  }

  get isStopped(): boolean {
    return this.jump !== null || this.machine.progress.isBlocked;
  }

  get(name: string): string | undefined {
    return this.variables.get(name)?.[0];
  }

  set(name: string, values: readonly string[]): void {
    const attribute = this.attributes.get(name);
    this.assignments++;
    if (attribute === 'readonly') this.report('unsupported', 'readonly');
    else this.variables.set(name, attribute ? [this.unknown(`$${name}`, values.join())] : values);
    if (this.options.has('allexport')) this.exported.add(name);
  }

  /** Returns the elements of a variable or a special parameter, or undefined if it is not set. */
  valuesOf(name: string): readonly string[] | undefined {
    const { parameters, machine } = this;
    if (name === '@' || name === '*') return parameters.slice(1);
    if (name === '#') return [this.countOf(parameters.slice(1))];
    if (name === '?') return [this.isSuccess(this.status) ? '0' : String(Number(this.status) || 1)];
    if (/^\d+$/.test(name)) return this.elementOf(parameters, Number(name));
    const own = this.variables.get(name);
    if (own !== undefined) return own;
    if (name === 'PWD') return [this.folder];
    if (name === 'BASH_SOURCE') return parameters.slice(0, 1);
    return PROVIDED.test(name) ? [machine.unknowns.value(`$${name}`)] : undefined;
  }

  /** An unknown output that was split into words shifts all elements after it by an unknown number. */
  elementOf(all: readonly string[], index: number): readonly [string] | undefined {
    const list = this.listIn(index < 0 ? all.slice(index) : all.slice(0, index + 1));
    if (list !== undefined) return [list];
    const value = all.at(index);
    return value === undefined ? undefined : [value];
  }

  countOf(all: readonly string[]): string {
    const list = this.listIn(all);
    return list === undefined
      ? String(all.length)
      : this.machine.unknowns.value(this.machine.unknowns.nameIn(list));
  }

  /** Returns the first element that may stand for any number of words. */
  listIn(all: readonly string[]): string | undefined {
    const { lists } = this.machine.progress;
    this.machine.steps.spend(all.length / 8);
    return all.find((one) => hasUnknownOutput(one) && one.split('').some((at) => lists.has(at)));
  }

  /** Returns an unknown text, which may have any number of words. */
  unknown(name: string, identity = ''): string {
    this.machine.steps.spend(30);
    return this.machine.unknowns.output(name, this.machine.steps.text(identity));
  }

  report(cause: Cause, name: string): void {
    this.machine.onUnread({ cause, name, at: this.at });
  }

  leave(kind: 'exit' | 'return', status: ExitStatus): ExitStatus {
    if (this.jump !== 'exit') [this.jump, this.jumpStatus] = [kind, status];
    return status;
  }

  pathOf(path: string): string {
    this.machine.steps.spend((this.folder.length + path.length) / 8);
    return joinPath(this.folder, path);
  }

  isSuccess(status: ExitStatus): boolean {
    return typeof status === 'number' ? status === 0 : !this.ask(status);
  }

  ask(question: string): boolean {
    this.machine.progress.asked++;
    return this.machine.ask(digestOf(this.machine.steps.text(question)), question);
  }

  /** Runs a function, a program or a script one level deeper. */
  nested(run: () => ExitStatus): ExitStatus {
    if (++this.depth > DEPTH_MAX) throw new ScriptLimit('depth');
    const status = run();
    this.depth--;
    return status;
  }

  subshell(): Shell {
    const { source, offset, status, isInCondition, canReturn, hidden } = this;
    return Object.assign(this.child(this.parameters), {
      source,
      offset,
      status,
      isInCondition,
      canReturn,
      hidden: hidden && new Map(hidden),
      options: new Set(this.options),
      variables: new Map(this.variables),
      attributes: new Map(this.attributes),
      functions: new Map(this.functions),
    });
  }

  /** Returns the shell of another process, which has only the exported variables. */
  child(parameters: readonly string[]): Shell {
    const { variables, exported, functions, isBash, depth } = this;
    this.machine.steps.spend(5 + (variables.size + exported.size + functions.size) / 4);
    const child = new Shell(this.machine, [], this.folder, this.at);
    for (const name of exported) {
      const values = variables.get(name);
      if (values !== undefined && name !== 'IFS') child.variables.set(name, values);
    }
    return Object.assign(child, { exported: new Set(exported), parameters, isBash, depth });
  }

  save(name: string): SavedVariable {
    const values = this.variables.get(name);
    const attribute = this.attributes.get(name);
    return { values, attribute, isExported: this.exported.has(name) };
  }

  restore(name: string, { values, attribute, isExported }: SavedVariable): void {
    if (values === undefined) this.variables.delete(name);
    else this.variables.set(name, values);
    if (attribute === undefined) this.attributes.delete(name);
    if (!isExported) this.exported.delete(name);
  }
}

export interface SavedVariable {
  readonly values: readonly string[] | undefined;
  readonly attribute: 'readonly' | 'opaque' | undefined;
  readonly isExported: boolean;
}
