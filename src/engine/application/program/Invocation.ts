/** One call of `setup`, `request` or `check` in the interpreter, with its limits. */
import { must } from '../../../base/assert.ts';
import { groupDigits } from '../../../base/groupDigits.ts';
import { isRecord } from '../../../base/isRecord.ts';
import { isStackOverflow } from '../../../base/isStackOverflow.ts';
import { ownCopy } from '../../../base/ownCopy.ts';
import { shorten } from '../../../base/shorten.ts';
import {
  APPLICATION_LIMITS,
  type ApplicationLimit,
  type ProgramError,
} from '../../../protocol/Application.ts';
import { applicationRuntime } from '../../clients/applicationRuntime.ts';
import { loopLine } from './loopLine.ts';
import {
  PROGRAM_FILE,
  type JsInterpreter,
  type InterpreterHost,
  type InterpreterImage,
} from './JsInterpreter.ts';

/** A message of the prelude. The program can have altered it. */
export type Message = Readonly<Record<string, unknown>>;
/** The result of a call in the program, or the message of the error that the call throws. */
export type Answer = { readonly value?: unknown } | { readonly error: string };

export interface Ending {
  readonly isFailed: boolean;
  readonly text: string;
  readonly line: number | null;
  readonly message: Message;
}

const TEXT_CHARS_MAX = 200;
const JOBS_AT_ONCE = 50;
/** The images of waiting requests may take this much memory. A request without an image is rebuilt. */
const KEPT_BYTES_MAX = 48 << 20;
const LINE = new RegExp(`${PROGRAM_FILE}:(\\d{1,5})`);

const LIMIT_TEXTS: Readonly<Record<ApplicationLimit, string>> = {
  steps: 'steps in one request',
  checkSteps: 'steps in check',
  jobs: 'promise callbacks in one request',
  memoryMb: 'MB of memory',
  calls: 'calls in one request',
  dataChars: 'characters sent and received in one request',
  records: 'records in one run',
  historyMb: 'MB of recorded requests and database values',
};

let loaded: JsInterpreter | null = null;
/** The unfinished invocation whose state is in the interpreter. */
const interpreterUser: { current: Invocation | null } = { current: null };
/** The images of other unfinished invocations, oldest first. */
const kept = new Map<Invocation, InterpreterImage>();
let keptBytes = 0;

export function setInterpreter(interpreter: JsInterpreter): void {
  loaded = interpreter;
}

export function limitReached(limit: ApplicationLimit, line: number | null): ProgramError {
  const amount = groupDigits(APPLICATION_LIMITS[limit]);
  return {
    text: `The program exceeded the limit of ${amount} ${LIMIT_TEXTS[limit]}.`,
    line,
    limit,
  };
}

export function lineOf({ stack }: Message): number | null {
  const found = typeof stack === 'string' ? LINE.exec(stack) : null;
  return found === null ? null : Number(found[1]);
}

/** Shortens a program's text, and replaces the characters that could control a terminal or reorder a line. */
export function plainText(text: unknown): string {
  if (typeof text !== 'string') return '';
  const short = shorten(text, TEXT_CHARS_MAX);
  return ownCopy(short.replaceAll(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}\p{Cs}]/gu, ' '));
}

export abstract class Invocation implements InterpreterHost {
  nowMs = 0;
  ending: Ending | null = null;
  /** The error after which the program cannot continue. */
  fatal: ProgramError | null = null;
  protected abstract readonly stepLimit: 'steps' | 'checkSteps';
  private source = '';
  private steps = 0;
  private jobs = 0;
  private wasInterrupted = false;

  /** Whether `resume` is possible. */
  get isKept(): boolean {
    return interpreterUser.current === this || kept.has(this);
  }

  start(source: string, seed: number, entry: Message): void {
    this.source = source;
    this.enter((interpreter) => {
      interpreter.send(JSON.stringify({ seed }), this);
      interpreter.load(source, this);
      if (this.ending === null) interpreter.send(JSON.stringify(entry), this);
    });
  }

  resume(json: string): void {
    this.enter((interpreter) => interpreter.send(json, this));
  }

  release(): void {
    if (interpreterUser.current === this) interpreterUser.current = null;
    keptBytes -= sizeOf(kept.get(this) ?? []);
    kept.delete(this);
  }

  onMessage(json: string): string {
    const parsed: unknown = JSON.parse(json);
    const message = isRecord(parsed) ? parsed : {};
    const { type, text } = message;
    if (type !== 'returned' && type !== 'failed')
      return JSON.stringify(this.fatal ? { error: this.fatal.text } : this.answer(message, json));
    const line = lineOf(message);
    this.ending ??= { isFailed: type === 'failed', text: plainText(text), line, message };
    if (this.fatal?.line === null)
      this.fatal = {
        ...this.fatal,
        line: this.wasInterrupted ? loopLine(this.source, line) : line,
      };
    return '{}';
  }

  onSteps(steps: number): boolean {
    applicationRuntime.onActivity(true, this.source);
    this.steps += steps;
    if (this.steps > APPLICATION_LIMITS[this.stepLimit]) this.exceed(this.stepLimit);
    return (this.wasInterrupted = this.fatal !== null);
  }

  onOutOfMemory(): void {
    this.exceed('memoryMb');
  }

  protected exceed(limit: ApplicationLimit, line: number | null = null): Answer {
    this.fatal ??= limitReached(limit, line);
    return { error: this.fatal.text };
  }

  protected abstract answer(message: Message, json: string): Answer;

  private enter(run: (interpreter: JsInterpreter) => void): void {
    const interpreter = must(loaded, 'the interpreter is loaded');
    if (interpreterUser.current !== this) this.takeOver(interpreter);
    applicationRuntime.onActivity(true, this.source);
    try {
      run(interpreter);
      this.runJobs(interpreter);
    } catch (thrown) {
      // QuickJS can trap when its heap is full. The next invocation restores its state.
      const text = isStackOverflow(thrown) ? 'InternalError: stack overflow' : 'QuickJS failed.';
      this.fatal ??= { text, line: null };
    }
    applicationRuntime.onActivity(false, this.source);
    if (this.fatal !== null) this.release();
  }

  private takeOver(interpreter: JsInterpreter): void {
    const image = kept.get(this);
    this.release();
    if (interpreterUser.current !== null) {
      const saved = interpreter.save();
      kept.set(interpreterUser.current, saved);
      keptBytes += sizeOf(saved);
      while (keptBytes > KEPT_BYTES_MAX) kept.keys().next().value?.release();
    }
    interpreter.restore(image);
    interpreterUser.current = this;
  }

  /** Past a limit, the callbacks continue until the next interrupt, whose error carries the line. */
  private runJobs(interpreter: JsInterpreter): void {
    while (!this.wasInterrupted && this.jobs < 2 * APPLICATION_LIMITS.jobs) {
      const ran = interpreter.runJobs(JOBS_AT_ONCE, this);
      this.jobs += ran;
      if (this.jobs > APPLICATION_LIMITS.jobs) this.exceed('jobs');
      if (ran < JOBS_AT_ONCE) return;
    }
    interpreter.runJobs(JOBS_AT_ONCE, this);
  }
}

function sizeOf(image: InterpreterImage): number {
  return image.reduce((sum, { length }) => sum + length, 0);
}
