/** Runs the batches of an experiment in worker threads. */
import { engineApi } from '../../engine/engineApi.ts';
import { measureRuns } from '../../analysis/experiments/measureRuns.ts';
import type { Workers } from '../../analysis/experiments/Workers.ts';
import { onProgramActivity } from '../../engine/index.ts';
import { hasApplication } from '../../host/InterpreterGate.ts';
import { ProgramSignals } from '../../host/ProgramSignals.ts';
import { loadQuickJsInNode } from '../../quickjs/loadQuickJsInNode.ts';
import { postSignal, serveJobs, ThreadPool } from '../ThreadPool.ts';

type Measured = Awaited<ReturnType<Workers['measure']>>;

export class Threads extends ThreadPool<unknown, Measured> implements Workers {
  readonly count: number;

  constructor(program: URL, count: number) {
    super(program);
    this.count = count;
  }

  readonly measure: Workers['measure'] = (plan) =>
    this.run(plan).catch((thrown: Error): Measured => {
      const text = `The run with seed ${plan.setup.seed} failed: ${thrown.message.replace(/\.$/, '')}.`;
      return { ok: false, error: { code: 'tryFailed', text } };
    });
}

/**
 * The entry point of a worker thread, which simulates each batch of runs that it receives and
 * replies with the measured metrics.
 */
export function servePlans(): void {
  serveJobs(async (plan) => {
    if (!hasApplication(plan)) return measureRuns(engineApi, plan);
    await loadQuickJsInNode();
    // The answer ends the watch, so no timer has to withdraw the last signal.
    const clock = { nowMs: (): number => performance.now(), schedule: (): void => undefined };
    const signals = new ProgramSignals(clock, postSignal);
    onProgramActivity(signals.onActivity);
    return measureRuns(signals.watch(engineApi), plan);
  });
}
