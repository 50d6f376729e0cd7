/** Runs a program's `check` on its records. */
import type { ApplicationVerdict, ProgramError } from '../../../protocol/Application.ts';
import type { ProgramRecord } from '../ApplicationState.ts';
import { Invocation, plainText, type Answer, type Message } from './Invocation.ts';

const VIOLATIONS_MAX = 10;

export interface FailedExpectation {
  readonly message: string;
  readonly records: readonly ProgramRecord[];
}

export interface CheckResult {
  readonly verdict: ApplicationVerdict;
  readonly error: ProgramError | null;
  readonly checked: number;
  readonly lastCheckedUs: number;
  readonly violationCount: number;
  readonly violations: readonly FailedExpectation[];
}

export function runCheck(source: string, records: readonly ProgramRecord[]): CheckResult {
  const invocation = new CheckInvocation(records);
  invocation.nowMs = records.at(-1)?.wallMs ?? 0;
  invocation.start(source, 0, { entry: 'check' });
  invocation.release();
  const { violations, ending } = invocation;
  const seen = [...invocation.idsByName.values()];
  const further = ending?.message['further'];
  const error = errorOf(invocation);
  const last = seen.reduce((most, ids) => Math.max(most, ids.at(-1) ?? -1), -1);
  return {
    verdict: verdictOf(invocation, error !== null),
    error,
    checked: seen.reduce((sum, { length }) => sum + length, 0),
    lastCheckedUs: records[last]?.atUs ?? -1,
    violationCount: violations.length + (typeof further === 'number' ? Math.max(0, further) : 0),
    violations,
  };
}

function errorOf({ fatal, ending }: Invocation): ProgramError | null {
  if (fatal !== null) return fatal;
  if (ending === null) return { text: 'check waits for a promise that never settles.', line: null };
  return ending.isFailed ? { text: ending.text, line: ending.line } : null;
}

function verdictOf(invocation: CheckInvocation, hasFailed: boolean): ApplicationVerdict {
  if (invocation.violations.length > 0) return 'broken';
  if (hasFailed) return 'failed';
  if (invocation.ending?.text === 'noCheck') return 'noCheck';
  // One name without records is enough, because it may be misspelt.
  const seen = [...invocation.idsByName.values()];
  return seen.length > 0 && seen.every(({ length }) => length > 0) ? 'unbroken' : 'nothingChecked';
}

class CheckInvocation extends Invocation {
  readonly violations: FailedExpectation[] = [];
  /** The indexes of the records of each name that `check` has asked for. */
  readonly idsByName = new Map<string, readonly number[]>();
  protected readonly stepLimit = 'checkSteps';
  private readonly records: readonly ProgramRecord[];

  constructor(records: readonly ProgramRecord[]) {
    super();
    this.records = records;
  }

  protected answer(message: Message): Answer {
    const { type, name, count } = message;
    if (type === 'log') return {};
    if (type === 'violation') return { value: this.addViolation(message) };
    if (type !== 'records' && type !== 'repeated') return { error: 'check can only use history.' };
    if (typeof name !== 'string') return { error: 'The name of the records is missing.' };
    const ids = this.idsOf(name);
    if (type === 'records') return { value: ids.map((id) => this.describe(id)) };
    if (typeof count !== 'number') return { error: 'expectAtMost needs a name and a count.' };
    return { value: this.findRepeated(ids, count) };
  }

  private idsOf(name: string): readonly number[] {
    // The search runs outside the interpreter, but counts against its limit.
    this.onSteps(10 * this.records.length + name.length + 100);
    const ids = [...this.records.keys()].filter((id) => this.records[id]?.name === name);
    this.idsByName.set(name, ids);
    return ids;
  }

  private describe(id: number): Message {
    const { json, request, instance, wallMs } = this.records[id] as ProgramRecord;
    return { id, value: JSON.parse(json), request, instance: instance + 1, time: wallMs };
  }

  /** Finds the values that occur more than `count` times, in the order in which they exceeded it. */
  private findRepeated(ids: readonly number[], count: number): Message {
    const byValue = new Map<string, number[]>();
    const repeated = new Set<number[]>();
    for (const id of ids) {
      const { identity } = this.records[id] as ProgramRecord;
      const same = byValue.get(identity) ?? [];
      byValue.set(identity, same);
      if (same.push(id) > count) repeated.add(same);
    }
    const groups = [...repeated].slice(0, VIOLATIONS_MAX).map((same) => ({
      value: this.describe(same[0] as number)['value'],
      times: same.length,
      ids: same,
    }));
    return { groups, total: repeated.size };
  }

  /** @returns whether further violations are wanted in detail */
  private addViolation({ message, ids }: Message): boolean {
    const wanted = new Set<unknown>(Array.isArray(ids) ? ids : []);
    const records = this.records.filter((_, id) => wanted.has(id));
    if (this.violations.length < VIOLATIONS_MAX)
      this.violations.push({ message: plainText(message), records });
    return this.violations.length < VIOLATIONS_MAX;
  }
}
