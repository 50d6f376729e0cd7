/**
 * Executes a batch of runs (`RunPlan`) and returns their metrics. The part before the first fault
 * is the same in all of them, so it is simulated once. Each run stops as soon as the deployment is
 * stable again, because simulating further idle time would cost more than the failover itself.
 */
import { finishApplication, needsFinish } from '../breaking/finishApplication.ts';
import { fail, ok, type Result } from '../../../model/base/Result.ts';
import { RUN_US_MAX } from '../../../model/protocol/limits.ts';
import { SCRIPTS_MAX, type RunMetrics, type RunPlan } from '../../../model/protocol/Measuring.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { Checker } from '../../../model/formats/validation/Checker.ts';
import { checkHistory } from '../../../model/formats/validation/checkHistory.ts';
import { checkInputs } from '../../../model/formats/validation/checkInput.ts';
import { NAME_CHARS_MAX, PROBED_METRICS_MAX } from '../../../model/formats/questions/Question.ts';
import { startProbe } from './probes/startProbe.ts';
import { runMetrics } from './runMetrics.ts';
import { ConvergenceWatch } from '../trial/ConvergenceWatch.ts';
import { runTrial } from '../trial/runTrial.ts';
import type { Engine } from '../../../simulator/engine/Engine.ts';
import { finish, Sandbox } from '../Sandbox.ts';
import { playDuration, windowOf, type PlayedDuration, type TimedRun } from './playDuration.ts';

/**
 * Executes a batch of runs (`RunPlan`) synchronously. This blocks the thread, so call it only in a
 * worker that has no other work.
 *
 * @param onProgress receives the finished share of a long plan
 */
export function measureRuns(
  engine: Engine,
  payload: unknown,
  onProgress: (share: number) => void = () => undefined,
): Result<readonly RunMetrics[], RequestError> {
  const checked = checkPlan(engine, payload);
  if (!checked.ok) return checked;
  try {
    return ok(play(engine, checked.value, onProgress));
  } catch (thrown) {
    const claim = thrown instanceof Error ? thrown.message : String(thrown);
    const text = `The run with seed ${checked.value.setup.seed} failed: ${claim}.`;
    return fail({ code: 'tryFailed', text });
  }
}

function checkPlan(engine: Engine, payload: unknown): Result<RunPlan, RequestError> {
  const check = new Checker();
  const given = check.record(payload, 'payload');
  const common = { setup: given['setup'], inputs: given['before'], atUs: given['faultUs'] };
  const history = checkHistory(engine, common, 'atUs');
  if (!history.ok) return history;
  const { setup, inputs: before, momentUs: faultUs } = history.value;
  const noticeUs = check.whole(given['noticeUs'], 'noticeUs', 0, RUN_US_MAX);
  const durationUs = check.whole(given['durationUs'] ?? 0, 'durationUs', 0, RUN_US_MAX);
  const scripts: (readonly TimedInput[])[] = [];
  for (const script of check.list(given['scripts'], 'scripts', 1, SCRIPTS_MAX)) {
    const inputs = checkInputs(script, setup.processes.length);
    if (!inputs.ok) return inputs;
    scripts.push(inputs.value);
  }
  const metrics = check
    .list(given['metrics'] ?? [], 'metrics', 0, PROBED_METRICS_MAX)
    .map((name) => check.text(name, 'metrics', NAME_CHARS_MAX));
  if (
    before.some(({ atUs }) => atUs >= faultUs) ||
    scripts.flat().some(({ atUs }) => atUs < faultUs)
  )
    check.refuse(
      'badMoment',
      'Shared inputs must come before faultUs, and the inputs of each run must not.',
    );
  if (check.error !== null) return fail(check.error);
  return ok({
    setup,
    before,
    faultUs,
    noticeUs,
    ...(durationUs > 0 && { durationUs }),
    scripts,
    metrics,
  });
}

function play(
  engine: Engine,
  plan: RunPlan,
  onProgress: TimedRun['onProgress'],
): readonly RunMetrics[] {
  const common = Sandbox.ofSetup(engine, plan.setup);
  common.schedule(plan.before);
  finish(common.runTo(plan.faultUs));
  const first = common.summarize();
  // Each run normally gets a copy of the sandbox, but the last run can use the original. This is
  // not done if the sandbox has already applied inputs, because they would shift the input indices
  // reported for rejected faults.
  const isReusable = (index: number): boolean =>
    index === plan.scripts.length - 1 && plan.before.length === 0;
  return plan.scripts.map((script, index) =>
    playScript({
      sandbox: isReusable(index) ? common : common.fork(),
      first,
      plan,
      script,
      onProgress: (share) => onProgress((index + share) / plan.scripts.length),
    }),
  );
}

function playScript(run: Omit<TimedRun, 'watch' | 'probe'>): RunMetrics {
  const { sandbox, first, plan, script } = run;
  const watch = new ConvergenceWatch(sandbox, first, plan, script);
  const probe = startProbe(sandbox, plan, script);
  const trial = { sandbox, first, script, workload: plan.setup.workload };
  let played: PlayedDuration | undefined;
  const { harm, last, refusals } = finish(
    runTrial(trial, function* () {
      if (plan.durationUs) played = yield* playDuration({ ...run, watch, probe }, plan.durationUs);
      return yield* watch.runUntilConverged(probe.sample);
    }),
  );
  probe.endWindow();
  const probed = probe.read(last);
  const finished = needsFinish(last.application) ? finishApplication(sandbox) : undefined;
  const { slowestUs } = watch;
  return {
    ...harm,
    ...runMetrics(plan, { first, last }, finished),
    ...probed,
    slowestUs,
    // The repairs follow the script, and may find nothing left to repair.
    refusals: played ? refusals.filter(({ input }) => input < script.length) : refusals,
    ...(played && { ...played.metrics, window: windowOf(played, last) }),
  };
}
