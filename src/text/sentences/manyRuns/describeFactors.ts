/** Names an experiment's factors and their values. */
import { formatBytes } from '../../../model/base/formatQuantity.ts';
import { shorten } from '../../../model/base/shorten.ts';
import { MINUTE_US, SECOND_US } from '../../../model/base/timeUnits.ts';
import { redactValue } from '../../../model/formats/questions/redactQuestion.ts';
import { redact } from '../../../model/formats/redact.ts';
import {
  amountOf,
  isInBytes,
  settingNamed,
  unitUsOf,
} from '../../../model/formats/settings/amountOf.ts';
import { translateOptional, type Params, type T } from '../../i18n/translate.ts';
import { describeChoice, describeCondition } from './describeQuestion.ts';
import { capitalized, LABEL_CHARS } from './describeSettings.ts';
import {
  DURATION_SETTING,
  FAILURE_INTERVAL,
  FAULT_LENGTH,
} from '../../../model/formats/settings/readExperimentSettings.ts';
import { formatSpan } from '../../../model/base/formatTime.ts';

/** Names a factor inside a sentence: "node timeout", or "value of hz". */
export function nameFactor(t: T, setting: string): string {
  return ownName(t, setting) || t('runs.settingValue', { name: describeFactor(t, setting) });
}

/** Names a duration after an amount of it, as in "each second of node timeout". */
export function nameDuration(t: T, setting: string): string {
  return ownName(t, setting) || describeFactor(t, setting);
}

/** Names a factor on its own, as in a menu: "Node timeout". */
export function describeFactor(t: T, setting: string): string {
  if (setting === '') return t('runs.choicesAxis');
  return capitalized(ownName(t, setting)) || shorten(redact(setting.trim()), LABEL_CHARS);
}

/** Labels a value beside its factor's name, as on an axis: "2 s", "12" or "Valkey 9.1". */
export function describeLevel(t: T, setting: string, value: string): string {
  if (setting === '') return describeChoice(t, value);
  const amount = amountOf(setting, value);
  if (!Number.isNaN(amount)) return formatAmount(setting, amount);
  if (settingNamed(setting) === 'server') return describeChoice(t, `${setting} ${value}`);
  return shorten(redactValue(setting, value), LABEL_CHARS);
}

/** Labels a value without its factor's name beside it, as for a curve: "12 masters". */
export function describeSeries(t: T, setting: string, value: string): string {
  const params = paramsOfDuration(t, setting, value);
  if (params !== null) return capitalized(t('runs.durationSeries', params));
  return describeChoice(t, `${setting} ${value}`);
}

/** States a value as the condition of a result: "with 12 masters". */
export function describeLevelAsCondition(t: T, setting: string, value: string): string {
  const params = paramsOfDuration(t, setting, value);
  if (params !== null) return t('runs.durationCondition', params);
  return describeCondition(t, `${setting} ${value}`) ?? '';
}

/** A duration with a name is written as on its axis, and not as a line of redis.conf. */
function paramsOfDuration(t: T, setting: string, value: string): Params | null {
  const factor = ownName(t, setting);
  const isNamed = factor !== '' && unitUsOf(setting) !== null;
  return isNamed ? { factor, time: describeLevel(t, setting, value) } : null;
}

/** @param amount in the setting's own unit */
export function formatAmount(setting: string, amount: number): string {
  const unitUs = unitUsOf(setting);
  if (unitUs === null) return isInBytes(setting) ? formatBytes(amount) : String(amount);
  const us = Math.round(amount * unitUs);
  if (us >= MINUTE_US && isLongSpan(setting)) return formatSpan(us);
  const isSeconds = us >= SECOND_US || (us === 0 && unitUs >= SECOND_US);
  return isSeconds ? `${us / SECOND_US} s` : `${us / 1_000} ms`;
}

/** Whether a setting's values are often minutes or hours. */
export function isLongSpan(setting: string): boolean {
  return [DURATION_SETTING, FAILURE_INTERVAL, FAULT_LENGTH].includes(settingNamed(setting));
}

function ownName(t: T, setting: string): string {
  const stem = settingNamed(setting).replaceAll(/-(\w)/g, (_, next: string) => next.toUpperCase());
  return translateOptional(t, `runs.factor_${stem}`);
}
