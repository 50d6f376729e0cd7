/** The settings that only an experiment has, because they change its inputs and not its setup. */
import { DAY_US, SECOND_US } from '../../base/timeUnits.ts';
import { REPLICATION_DELAY_US_MAX } from '../../protocol/limits.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import { readSettings, type DeploymentSettings } from './readSettings.ts';
import { durationUsOf, findSetting, splitSettings } from './Setting.ts';

export interface ExperimentSettings extends DeploymentSettings {
  /** The delay of every replication stream, which begins before the first fault. */
  readonly replicationDelayUs?: number;
  /** The time from the last fault of a case to its repair, or from each random failure to its repair. */
  readonly faultLengthUs?: number;
  /** The mean time between the random failures of one machine or site. */
  readonly failureIntervalUs?: number;
  /** The length of the period that is measured. Without it, a run is measured until it has settled. */
  readonly durationUs?: number;
}

export const FAULT_LENGTH = 'fault-length';
export const REPLICATION_DELAY = 'replication-delay';
export const FAILURE_INTERVAL = 'failure-interval';
export const DURATION_SETTING = 'duration';
const OWN_SETTINGS = [FAULT_LENGTH, REPLICATION_DELAY, FAILURE_INTERVAL, DURATION_SETTING];
/** An experiment has a lower limit on its duration, and its refusal estimates the time of the runs. */
const SPAN_US_MAX = 36_500 * DAY_US;

/** Like `readSettings`. @throws InputError */
export function readExperimentSettings(
  base: RunSetup,
  ...texts: readonly string[]
): ExperimentSettings {
  const settings = texts.flatMap(splitSettings);
  const own = OWN_SETTINGS.map((name) => findSetting(settings, name));
  if (own.every((one) => one === undefined)) return readSettings(base, ...texts);
  const [length, delay, interval, duration] = own;
  return {
    ...readSettings(base, ...texts.map(withoutOwnSettings)),
    ...(delay && { replicationDelayUs: durationUsOf(delay, 'ms', 0, REPLICATION_DELAY_US_MAX) }),
    ...(length && { faultLengthUs: durationUsOf(length, 's', 1_000, DAY_US) }),
    ...(interval && { failureIntervalUs: durationUsOf(interval, 's', SECOND_US, SPAN_US_MAX) }),
    ...(duration && { durationUs: durationUsOf(duration, 's', SECOND_US, SPAN_US_MAX) }),
  };
}

function withoutOwnSettings(text: string): string {
  return splitSettings(text)
    .flatMap((setting) => (OWN_SETTINGS.includes(setting.name) ? [] : setting.text))
    .join('\n');
}
