/** Refuses experiments whose faults do not fit their duration, or that would take too long to run. */
import { formatCountdown, formatSpan } from '../../../model/base/formatTime.ts';
import { DAY_US, SECOND_US } from '../../../model/base/timeUnits.ts';
import type { FaultLine } from '../../../model/formats/faults/readFaults.ts';
import { InputError, shortened } from '../../../model/formats/InputError.ts';
import type { ExperimentSettings } from '../../../model/formats/settings/readExperimentSettings.ts';
import { listFailingUnits } from './drawFaults.ts';

/** The limits on the duration of one run, and on that of all runs together. */
const RUN_DAYS_MAX = 10;
const EXPERIMENT_DAYS_MAX = 1_000;
/** Each failure of a machine is two inputs, and a run has a limited number of inputs. */
const FAILURES_MAX = 4_000;
/** The CPU time of the simulation on an average machine (`npm run bench -- --only day`), for the estimate in a refusal. */
const CPU_US_PER_NODE_SECOND = 50;
const CPU_US_PER_COMMAND = 5;

/** @throws InputError */
export function checkFaultsFit(deployment: ExperimentSettings, lines: readonly FaultLine[]): void {
  const { setup, durationUs } = deployment;
  let failures = 0;
  for (const { recurring, toUs, line: typed } of lines) {
    const line = shortened(typed);
    if (durationUs === undefined && recurring) {
      const text = `"${line}" has no end. Add a setting such as "duration 1 day".`;
      throw new InputError('needsDuration', text, { line });
    }
    if (durationUs !== undefined && toUs >= durationUs) {
      const duration = formatSpan(durationUs);
      const text = `"${line}" does not end within the duration of ${duration}. Choose a longer duration or an earlier time.`;
      throw new InputError('afterDuration', text, { line, duration });
    }
    if (!recurring) continue;
    const machines = listFailingUnits(setup, recurring.of).flatMap((unit) => unit.machines);
    failures += (machines.length * (durationUs ?? 0)) / (recurring.everyUs + recurring.forUs);
  }
  if (failures <= FAILURES_MAX) return;
  const params = { failures: Math.round(failures), max: FAILURES_MAX };
  const text = `A run would have about ${params.failures} failures, but the limit is ${params.max}. Choose a shorter duration or rarer failures.`;
  throw new InputError('tooManyFailures', text, params);
}

/** @param runs the number of runs of each choice @throws InputError */
export function checkSimulatedTime(choices: readonly ExperimentSettings[], runs: number): void {
  const days = choices.map(({ durationUs = 0 }) => durationUs / DAY_US);
  const longest = Math.max(...days);
  const all = runs * days.reduce((sum, one) => sum + one, 0);
  if (longest <= RUN_DAYS_MAX && all <= EXPERIMENT_DAYS_MAX) return;
  const time = formatCountdown(runs * choices.reduce((sum, one) => sum + estimateCpuUs(one), 0));
  if (longest > RUN_DAYS_MAX) {
    const params = { days: Math.ceil(10 * longest) / 10, max: RUN_DAYS_MAX, time };
    const text = `A run of ${params.days} days is longer than the limit of ${params.max} days. The experiment would need roughly ${time} of CPU time.`;
    throw new InputError('runTooLong', text, params);
  }
  const params = { days: Math.ceil(all), max: EXPERIMENT_DAYS_MAX, time };
  const text = `The runs would simulate ${params.days} days in all, but the limit is ${params.max}. They would need roughly ${time} of CPU time.`;
  throw new InputError('experimentTooLong', text, params);
}

function estimateCpuUs({ setup: { processes, workload }, durationUs = 0 }: ExperimentSettings) {
  const commands = workload.clients > 0 ? workload.ratePerSecond : 0;
  const perSecondUs = processes.length * CPU_US_PER_NODE_SECOND + commands * CPU_US_PER_COMMAND;
  return (perSecondUs * durationUs) / SECOND_US;
}
