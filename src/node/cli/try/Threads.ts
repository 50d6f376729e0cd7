/** Runs the batches of an experiment, or the runs of a search, in worker threads. */
import { engineApi } from '../../../simulator/engine/engineApi.ts';
import { playTrial } from '../../../analysis/runs/breaking/playTrial.ts';
import { measureRuns } from '../../../analysis/runs/experiments/measureRuns.ts';
import type { TrialWorkers, Workers } from '../../../analysis/runs/experiments/Workers.ts';
import { onProgramActivity } from '../../../simulator/engine/index.ts';
import { hasApplication } from '../../../model/formats/runs/interpreters.ts';
import { ProgramSignals } from '../../../playback/host/ProgramSignals.ts';
import type { RunPlan } from '../../../model/protocol/Measuring.ts';
import type { Answer } from '../../../model/protocol/messages.ts';
import type { TrialPlan } from '../../../model/protocol/Trial.ts';
import { loadQuickJsInNode } from '../../../simulator/quickjs/loadQuickJsInNode.ts';
import { postProgress, postSignal, serveJobs, ThreadPool } from '../ThreadPool.ts';

export class Threads
  extends ThreadPool<RunPlan | TrialPlan, unknown>
  implements Workers, TrialWorkers
{
  readonly count: number;

  constructor(program: URL, count: number) {
    super(program);
    this.count = count;
  }

  readonly measure: Workers['measure'] = (plan, onProgress) => this.ask(plan, onProgress);
  readonly playTrial: TrialWorkers['playTrial'] = (plan) => this.ask(plan);

  private ask<Value>(
    plan: RunPlan | TrialPlan,
    onProgress?: (share: number) => void,
  ): Promise<Answer<Value>> {
    return (this.run(plan, onProgress) as Promise<Answer<Value>>).catch((thrown: Error) => {
      const text = `The run with seed ${plan.setup.seed} failed: ${thrown.message.replace(/\.$/, '')}.`;
      return { ok: false, error: { code: 'tryFailed', text } };
    });
  }
}

/**
 * The entry point of a worker thread, which simulates each batch of runs that it receives and
 * replies with the measured metrics.
 */
export function servePlans(): void {
  serveJobs(async (plan: RunPlan | TrialPlan) => {
    if (!hasApplication(plan)) return measureRuns(engineApi, plan, postProgress);
    await loadQuickJsInNode();
    // The answer ends the watch, so no timer has to withdraw the last signal.
    const clock = { nowMs: (): number => performance.now(), schedule: (): void => undefined };
    const signals = new ProgramSignals(clock, postSignal);
    onProgramActivity(signals.onActivity);
    const engine = signals.watch(engineApi);
    return 'scripts' in plan ? measureRuns(engine, plan, postProgress) : playTrial(engine, plan);
  });
}
