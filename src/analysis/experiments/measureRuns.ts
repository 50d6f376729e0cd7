/**
 * Plays the runs of a plan and tells their figures. What they have in common is played once, and each goes on in a copy
 * until it is at rest: a minute that changes nothing would cost more than the failover.
 */
import { fail, ok, type Result } from '../../base/Result.ts';
import { RUN_US_MAX } from '../../protocol/limits.ts';
import { SCRIPTS_MAX, type RunMetrics, type RunPlan } from '../../protocol/Measuring.ts';
import type { RequestError } from '../../protocol/messages.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import { Checker } from '../../formats/validation/Checker.ts';
import { checkHistory } from '../../formats/validation/checkHistory.ts';
import { checkInputs } from '../../formats/validation/checkInput.ts';
import type { Engine, EngineWorld, HistorySink } from '../../engine/Engine.ts';
import { runMetrics } from './runMetrics.ts';
import { ConvergenceWatch } from './ConvergenceWatch.ts';

const SECOND_US = 1_000_000;

/** Takes as long as it takes: for a host that has nothing else to do. */
export function measureRuns(
  engine: Engine,
  payload: unknown,
): Result<readonly RunMetrics[], RequestError> {
  const checked = checkPlan(engine, payload);
  if (!checked.ok) return checked;
  try {
    return ok(play(engine, checked.value));
  } catch (thrown) {
    const claim = thrown instanceof Error ? thrown.message : String(thrown);
    const text = `The run of seed ${checked.value.setup.seed} cannot be computed: ${claim}.`;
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
  const scripts: (readonly TimedInput[])[] = [];
  for (const script of check.list(given['scripts'], 'scripts', 1, SCRIPTS_MAX)) {
    const inputs = checkInputs(script, setup.processes.length);
    if (!inputs.ok) return inputs;
    scripts.push(inputs.value);
  }
  if (
    before.some(({ atUs }) => atUs >= faultUs) ||
    scripts.flat().some(({ atUs }) => atUs < faultUs)
  )
    check.refuse('badMoment', 'Runs of one plan are the same until faultUs, and only until then.');
  if (check.error !== null) return fail(check.error);
  return ok({ setup, before, faultUs, noticeUs, scripts });
}

function play(engine: Engine, plan: RunPlan): readonly RunMetrics[] {
  const sink: HistorySink = { events: [], isOn: true, replies: [] };
  const world = engine.createWorld(plan.setup, sink);
  for (const { atUs, input } of plan.before) {
    engine.runEvents(world, atUs, Infinity);
    engine.giveInput(world, input);
  }
  engine.runEvents(world, plan.faultUs, Infinity);
  return plan.scripts.map((script, index) => {
    if (index === plan.scripts.length - 1) return playScript(engine, plan, script, world, sink);
    const own: HistorySink = { events: [...sink.events], isOn: true, replies: [] };
    return playScript(engine, plan, script, engine.copyWorld(world, own), own);
  });
}

function playScript(
  engine: Engine,
  plan: RunPlan,
  script: readonly TimedInput[],
  world: EngineWorld,
  sink: HistorySink,
): RunMetrics {
  const watch = new ConvergenceWatch(engine.look, plan, script, world, sink.events);
  let refusal = '';
  let given = 0;
  for (let second = Math.floor(plan.faultUs / SECOND_US) + 1; ; second++) {
    const untilUs = second * SECOND_US;
    for (let next = script[given]; next && next.atUs <= untilUs; next = script[++given]) {
      engine.runEvents(world, next.atUs, Infinity);
      const outcome = engine.giveInput(world, next.input);
      if (!outcome.ok) refusal ||= outcome.error.text;
    }
    engine.runEvents(world, untilUs, Infinity);
    const course = watch.look();
    if (course !== null) return { ...runMetrics(plan, course, sink.events), refusal };
  }
}
