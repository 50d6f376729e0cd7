/** Converts two compared runs to an experiment for "Many runs". */
import type { MetricName } from '../../../model/formats/questions/metrics.ts';
import { reading } from '../../../model/formats/InputError.ts';
import type { Case, Question } from '../../../model/formats/questions/Question.ts';
import { readSettings } from '../../../model/formats/settings/readSettings.ts';
import type { PairedRun, RunPair } from '../../../model/protocol/RunPair.ts';
import { FILLED_KEYS_MAX } from '../../../model/formats/settings/workloadSettings.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import {
  builtInQuestion,
  caseOfRun,
  prefillSetting,
  STEADY_TRAFFIC,
  TRAFFIC_SEEDS,
} from '../experiments/builtInQuestions.ts';
import { areEqual, mapBoth } from './both.ts';
import { differencesOf, settingLine } from './differences.ts';
import { faultTexts, haveSameFaults, originsOf } from './pairFaults.ts';
import { metricsOf } from '../experiments/checkMetrics.ts';
import { haveTraffic, needNoFault } from '../experiments/planRuns.ts';

const PAIR_SEEDS = 100;

export function pairSeeds(pair: RunPair): number {
  return haveTraffic(pair) ? TRAFFIC_SEEDS : PAIR_SEEDS;
}

/** @returns null unless the experiment would repeat exactly these two setups and their faults */
export function pairQuestion(pair: RunPair): Question | null {
  if (
    pair.some(
      (run) => (run.inputs.length === 0 && !needNoFault(pair)) || faultTexts(run).includes(null),
    )
  )
    return null;
  const setups = mapBoth(pair, ({ setup }) => ({ ...setup, seed: pair[0].setup.seed }));
  const differences = differencesOf(setups);
  const choices = mapBoth(setups, (_, side) =>
    differences
      .flatMap(({ name, values: { [side]: value } }) =>
        value === null ? [] : settingLine(name, value),
      )
      .join('; '),
  );
  // A setting such as WAIT can be added but not removed, so either run may have to be the base.
  const base = setups.find(
    (one) => produces(one, choices[0], setups[0]) && produces(one, choices[1], setups[1]),
  );
  if (base === undefined) return null;
  const runs = haveSameFaults(pair) ? [pair[0]] : pair;
  // An experiment chooses the time of the first fault itself, so it cannot compare two such times.
  if (runs.length === 1 && areEqual(choices) && !areEqual(originsOf(pair))) return null;
  const canPrefill =
    haveTraffic(pair) &&
    areEqual(mapBoth(setups, ({ workload }) => workload.keySpace)) &&
    base.workload.keySpace <= FILLED_KEYS_MAX;
  return {
    ...builtInQuestion('incident', base, []),
    ...(canPrefill && { settings: prefillSetting(base) }),
    choices: [...new Set(choices)],
    cases: runs.map((run) => caseOf(run, metricsOf(pair))),
    seeds: pairSeeds(pair),
  };
}

function caseOf({ setup, inputs }: PairedRun, metrics: readonly MetricName[]): Case {
  const steady: Case = { ...STEADY_TRAFFIC, metrics: ['violations', ...STEADY_TRAFFIC.metrics] };
  const wanted = inputs.length === 0 ? steady : caseOfRun(setup, inputs);
  return { ...wanted, metrics: wanted.metrics.filter((name) => metrics.includes(name)) };
}

function produces(base: RunSetup, settings: string, wanted: RunSetup): boolean {
  const read = reading(() => readSettings(base, settings).setup);
  return read.ok && differencesOf([read.value, wanted]).length === 0;
}
