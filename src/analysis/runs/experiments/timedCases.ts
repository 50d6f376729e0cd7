/** The cases that last for a chosen duration: random failures, and a deployment without any fault. */
import { formatSpan } from '../../../model/base/formatTime.ts';
import { DAY_US, HOUR_US, MINUTE_US } from '../../../model/base/timeUnits.ts';
import type { RecurringFailures } from '../../../model/formats/faults/randomFaults.ts';
import { readFaults } from '../../../model/formats/faults/readFaults.ts';
import { reading } from '../../../model/formats/InputError.ts';
import type { Case, Question } from '../../../model/formats/questions/Question.ts';
import {
  DURATION_SETTING,
  readExperimentSettings,
} from '../../../model/formats/settings/readExperimentSettings.ts';
import { nodesBySite } from '../../../model/formats/setup/sites.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { withGiven } from './withGiven.ts';

export const WITHOUT_FAULT: Case = { name: '', faults: [], metrics: [] };
const USUAL_TIMES = { everyUs: 6 * HOUR_US, forUs: 10 * MINUTE_US };
/** A run of a day takes about half a minute, so an experiment that gets this duration starts with few seeds. */
const DAY_SEEDS = 5;

export function recurringCase({ of, everyUs, forUs }: RecurringFailures): Case {
  const line = `fail ${of} every ${formatSpan(everyUs)} for ${formatSpan(forUs)}`;
  return { name: '', faults: [line], metrics: ['availabilityPercent'] };
}

export function listRecurringCases(setup: RunSetup): readonly Case[] {
  const units =
    nodesBySite(setup).length > 1 ? (['machines', 'sites'] as const) : (['machines'] as const);
  return units.map((of) => recurringCase({ of, ...USUAL_TIMES }));
}

/** Returns the random failures of a case that has no other fault. */
export function recurringOf(faults: readonly string[], setup: RunSetup): RecurringFailures | null {
  const read = reading(() => readFaults(faults, setup));
  const [line, ...others] = read.ok ? read.value : [];
  return others.length === 0 && line?.fromUs === 0 ? (line.recurring ?? null) : null;
}

/** The duration that all choices share, unless one of them has its own. */
export function durationUsIn({ setup, settings }: Question): number | null {
  const read = reading(() => readExperimentSettings(setup, settings).durationUs);
  return (read.ok && read.value) || null;
}

/** @param durationUs null removes the duration */
export function withDuration(question: Question, durationUs: number | null): Question {
  const added = durationUs === null ? '' : `${DURATION_SETTING} ${formatSpan(durationUs)}`;
  return withGiven(question, ({ name }) => name === DURATION_SETTING, added);
}

/** Gives a question the usual duration of its first case, after that case has been replaced. */
export function withUsualDuration(question: Question, setup: RunSetup): Question {
  const [first, ...others] = question.cases;
  if (first === undefined) return question;
  if (recurringOf(first.faults, setup) !== null)
    return { ...withDuration(question, DAY_US), seeds: Math.min(DAY_SEEDS, question.seeds) };
  if (others.length > 0) return question;
  return withDuration(question, first.faults.length === 0 ? MINUTE_US : null);
}
