/**
 * Records the problems in an experiment's runs for one configuration and fault scenario: lines of
 * the scenario that the servers rejected, and a client workload in which no command or no write
 * succeeded.
 */
import type { ApplicationMetrics, RunMetrics } from '../../../model/protocol/Measuring.ts';
import { isOperatorLine } from '../../../model/protocol/isOperatorLine.ts';
import type { WrittenInput } from './drawFaults.ts';

export interface Omission {
  /**
   * The kind of problem.
   *
   * - `refused`: a line of the fault scenario had no effect.
   * - `partlyRefused`: a line took effect only partly.
   * - `unfinished`: a rollout or a series of restarts had not ended when the run did.
   * - `noCommand`: no command succeeded before the first fault.
   * - `noWrite`: commands succeeded before the first fault, but no write did.
   * - `programFailed`: an error stopped the application or its check.
   * - `requestFailed`: requests failed with an error of the program's own.
   * - `unchecked`: the application has no check, its check saw no record, or `finalCheck` could not run.
   * - `violated`: the application broke its rule.
   */
  readonly kind:
    | 'refused'
    | 'partlyRefused'
    | 'unfinished'
    | 'noCommand'
    | 'noWrite'
    | 'programFailed'
    | 'requestFailed'
    | 'unchecked'
    | 'violated';
  /**
   * The rejected fault line as the user wrote it, and the server's error from the run with the
   * lowest seed. Both are empty if the problem is in the workload.
   */
  readonly line: string;
  readonly text: string;
  /** The number of affected runs. */
  readonly runs: number;
}

export class Omissions {
  runs = 0;
  private readonly found = new Map<string, Omission & { readonly seed: number }>();

  /** @param linesOfInputs returns the source line of each input in the run's script */
  add(seed: number, run: RunMetrics, linesOfInputs: () => readonly WrittenInput[]): void {
    this.runs++;
    if (run.application) this.addApplication(seed, run.application, hasFailed(run));
    // A program's own error is the better explanation.
    if (run.ackedBefore === 0 && !hasFailed(run))
      this.count(seed, run.okBefore === 0 ? 'noCommand' : 'noWrite');
    if (run.refusals.length === 0) return;
    const script = linesOfInputs();
    const rejected = run.refusals.filter(({ isUnfinished }) => !isUnfinished);
    for (const { input, text } of run.refusals.filter(({ isUnfinished }) => isUnfinished))
      this.count(seed, 'unfinished', script[input]?.line, text);
    for (const line of new Set(rejected.map(({ input }) => script[input]?.line))) {
      const refusals = rejected.filter(({ input }) => script[input]?.line === line);
      const whole = refusals.filter(({ isPartial }) => !isPartial);
      // A scenario line such as `add master D` starts a server and then runs redis-cli to add it.
      // The line counts as rejected if redis-cli fails, even though the server has started.
      const isRefused =
        whole.length === script.filter((one) => one.line === line).length ||
        whole.some(({ input }) => startsProgram(script[input]));
      this.count(seed, isRefused ? 'refused' : 'partlyRefused', line, refusals[0]?.text);
    }
  }

  /**
   * Returns the recorded problems, in an order that does not depend on which runs finished first.
   */
  list(): readonly Omission[] {
    return [...this.found]
      .toSorted(([a], [b]) => a.localeCompare(b, 'en', { numeric: true }))
      .map(([, { seed: _seed, ...omission }]) => omission);
  }

  private addApplication(
    seed: number,
    { verdict, error, message }: ApplicationMetrics,
    isFailed: boolean,
  ): void {
    if (verdict === 'noCheck' || verdict === 'nothingChecked' || verdict === 'unfinished')
      this.count(seed, 'unchecked');
    if (message !== null) this.count(seed, 'violated', '', message);
    if (error === null) return;
    const kind = isFailed ? 'programFailed' : 'requestFailed';
    this.count(
      seed,
      kind,
      '',
      error.line === null ? error.text : `line ${error.line}: ${error.text}`,
    );
  }

  private count(seed: number, kind: Omission['kind'], line = '', text = ''): void {
    const key = `${line} ${kind}`;
    const known = this.found.get(key);
    const first = known !== undefined && known.seed < seed ? known : { kind, line, text, seed };
    this.found.set(key, { ...first, runs: (known?.runs ?? 0) + 1 });
  }
}

/** Whether an error stopped the program or its check, or made all its first requests fail. */
function hasFailed({ application, okBefore }: RunMetrics): boolean {
  if (!application?.error) return false;
  return application.verdict === 'failed' || application.phase === 'stopped' || okBefore === 0;
}

function startsProgram(written: WrittenInput | undefined): boolean {
  return written?.input.type === 'console.command' && isOperatorLine(written.input.argv);
}
