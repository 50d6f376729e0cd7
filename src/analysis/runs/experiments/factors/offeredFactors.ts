/** The factors that Many runs offers for a question, each with values that suit its deployment. */
import { reading } from '../../../../model/formats/InputError.ts';
import { readFaults } from '../../../../model/formats/faults/readFaults.ts';
import { factorsOf, withFactors } from '../../../../model/formats/questions/factors.ts';
import type { Case, Factor, Question } from '../../../../model/formats/questions/Question.ts';
import { amountOf } from '../../../../model/formats/settings/amountOf.ts';
import {
  FAILURE_INTERVAL,
  FAULT_LENGTH,
  REPLICATION_DELAY,
} from '../../../../model/formats/settings/readExperimentSettings.ts';
import { findSetting, splitSettings } from '../../../../model/formats/settings/Setting.ts';
import { isPlacementSetting } from '../../../../model/formats/settings/withSites.ts';
import { modeOf } from '../../../../model/formats/settings/withTopology.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { settingOf } from '../../compare/differences.ts';
import { deployedBy, timeoutOf } from '../builtInQuestions.ts';
import { listSettings } from '../choiceOptions.ts';
import { firstShardOf } from '../defaultCases.ts';
import { withFittingWorkload } from './fitWorkload.ts';
import { hasRepair } from '../faultLength.ts';
import { recurringOf, withUsualDuration } from '../timedCases.ts';
import { detectionMsOf, readChoices } from '../planRuns.ts';

const TIMEOUTS_MS = [1_000, 2_000, 5_000, 10_000];
const LONG_TIMEOUTS_MS = [5_000, 10_000, 15_000, 30_000];
/** Multiples of the timeout, which lie on both sides of the length that causes a failover. */
const FAULT_LENGTHS = [0.5, 1, 1.5, 2, 3];

/** The first factor is the usual one for the deployment. Each includes the deployment's own value. */
export function listOfferedFactors(question: Question): readonly Factor[] {
  const setup = deployedBy(question);
  const own = listOwnValues(question, setup);
  const typical = Object.entries({ ...own, ...listSettings(setup), ...own });
  const shared = splitSettings(question.settings);
  return typical
    .map(([setting, values]) => {
      // The shared settings may have the rate of the light workload.
      const current =
        setting === 'rate'
          ? String(question.setup.workload.ratePerSecond || '')
          : (findSetting(shared, setting)?.value ?? settingOf(setup, setting));
      return withValue({ setting, values: values.map(String) }, current);
    })
    .filter(({ values }) => values.length > 1);
}

function listOwnValues(
  { cases }: Question,
  setup: RunSetup,
): Readonly<Record<string, readonly (number | string)[]>> {
  const mode = modeOf(setup);
  const timeoutMs = detectionMsOf(setup);
  const { traffic, application, replay } = setup.workload;
  const isRecurring = cases.length > 0 && cases.every(({ faults }) => recurringOf(faults, setup));
  const canRepair = cases.every(({ faults }) => {
    const read = reading(() => readFaults(faults, setup));
    return read.ok && hasRepair(read.value);
  });
  return {
    ...(mode !== 'replication' && {
      [timeoutOf(setup)]: timeoutMs > Math.max(...TIMEOUTS_MS) ? LONG_TIMEOUTS_MS : TIMEOUTS_MS,
    }),
    ...(mode === 'cluster' && { masters: traffic ? [3, 4, 6] : [3, 12] }),
    ...(canRepair && {
      [FAULT_LENGTH]: FAULT_LENGTHS.map((times) => (times * (timeoutMs || 10_000)) / 1_000),
    }),
    ...(isRecurring && {
      [FAILURE_INTERVAL]: ['1 h', '6 h', '24 h'],
      [FAULT_LENGTH]: ['1 min', '10 min', '1 h'],
    }),
    ...(firstShardOf(setup).replica !== undefined && { [REPLICATION_DELAY]: [0, 100, 500, 1_000] }),
    latency: [10, 50, 100],
    ...(setup.network.sites && { 'site-latency': [2, 20, 100] }),
    ...(!traffic && !application && replay === null && { rate: [100, 300, 1_000] }),
  };
}

/** Adds a value unless the factor has it, and keeps numbers in ascending order. */
export function withValue({ setting, values }: Factor, value: string | null): Factor {
  const amount = (one: string): number => amountOf(setting, one);
  const isKnown = (one: string): boolean => one === value || amount(one) === amount(value ?? '');
  const all = value === null || value === '' || values.some(isKnown) ? values : [...values, value];
  const isNumeric = all.every((one) => Number.isFinite(amount(one)));
  return { setting, values: isNumeric ? all.toSorted((a, b) => amount(a) - amount(b)) : all };
}

/**
 * Makes an offered setting the first or the second factor. It leaves out the values with which the
 * faults cannot happen, such as three masters if a fault names the fourth.
 */
export function withOfferedFactor(question: Question, place: number, setting: string): Question {
  const offered = listOfferedFactors(question).find((one) => one.setting === setting);
  if (offered === undefined) return question;
  const possible = offered.values.filter(
    (value) => readChoices(withFactors(question, [{ setting, values: [value] }])).ok,
  );
  return withFactorAt(
    question,
    place,
    possible.length > 1 ? { setting, values: possible } : offered,
  );
}

/** Replaces or removes one factor. If the other factor has the same setting, it is removed. */
export function withFactorAt(question: Question, place: number, factor: Factor | null): Question {
  const factors = factorsOf(question)
    .toSpliced(place, 1, ...(factor ? [factor] : []))
    .filter((one) => one === factor || one.setting !== factor?.setting);
  return withFactors(question, factors);
}

/**
 * Replaces the first case, but keeps its measure, unless random failures begin or end. Another factor
 * takes the place of a time that the new case does not have.
 */
export function withFirstCase(question: Question, first: Case): Question {
  const setup = deployedBy(question);
  const [previous] = question.cases;
  const [wasRecurring, isRecurring] = [previous, first].map(
    (one) => recurringOf(one?.faults ?? [], setup) !== null,
  );
  const keepsMeasure = wasRecurring === isRecurring || first.metrics.length === 0;
  const metrics = keepsMeasure && previous?.metrics.length ? previous.metrics : first.metrics;
  const cases = question.cases.toSpliced(0, 1, { ...first, metrics });
  const timed = withUsualDuration({ ...question, cases }, setup);
  const edited = metrics === previous?.metrics ? timed : withFittingWorkload(timed);
  const offered = listOfferedFactors(edited).map(({ setting }) => setting);
  const factors = factorsOf(edited);
  const kept = factors.filter(
    ({ setting }) =>
      ![FAULT_LENGTH, FAILURE_INTERVAL].includes(setting) ||
      (offered.includes(setting) && wasRecurring === isRecurring),
  );
  if (kept.length === factors.length) return edited;
  if (kept.length > 0) return withFactors(edited, kept);
  return withOfferedFactor(withFactors({ ...edited, choices: [''] }, []), 0, offered[0] ?? '');
}

/** Turns choices that are all values of one setting into a factor, and leaves other choices as they are. */
export function withChoicesAsFactor(question: Question): Question {
  const choices = question.choices.map(splitSettings);
  const setting = choices[0]?.[0];
  const isOne = choices.every((all) => all.length === 1 && all[0]?.name === setting?.name);
  if (setting === undefined || !isOne || isPlacementSetting(setting)) return question;
  const values = choices.flat().map(({ value }) => value);
  return withFactors(question, [{ setting: setting.name, values }]);
}
