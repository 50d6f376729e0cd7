/** Adds the settings without which a metric has no value, or a trivial one. */
import { METRICS, type MetricName } from '../../../../model/formats/questions/metrics.ts';
import type { Question } from '../../../../model/formats/questions/Question.ts';
import { isSentinelSetting } from '../../../../model/formats/settings/withSentinelSettings.ts';
import { splitSettings, type Setting } from '../../../../model/formats/settings/Setting.ts';
import { countSetup } from '../../../../model/formats/setup/countSetup.ts';
import { hasSlots } from '../../../../model/protocol/deployment.ts';
import type { MetricNeed } from '../../../../model/protocol/metrics/Metric.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { deployedBy } from '../builtInQuestions.ts';
import { withFittingWorkload } from './fitWorkload.ts';

/** For each need, the settings that a deployment lacks. `hasKeys` says whether it has the setting `keys`. */
const LACKING: Readonly<Record<MetricNeed, (setup: RunSetup, hasKeys: boolean) => string>> = {
  cluster: (setup) => (hasSlots(setup) ? '' : 'mode cluster'),
  replicas: (setup) => (countSetup(setup).topology.replicasPerMaster > 0 ? '' : 'replicas 1'),
  keys: (_, hasKeys) => (hasKeys ? '' : 'keys 1000'),
  traffic: ({ workload }) => (workload.traffic ? '' : 'traffic even'),
  application: ({ workload }) => (workload.application ? '' : 'application sale-decr'),
  // A read can be stale only if its key has just been written, which is rare among many keys.
  replicaReads: ({ workload: { readFromReplicas, readPercent, clients } }, hasKeys) =>
    [
      clients > 0 ? '' : 'clients 8; rate 300; value-bytes 64',
      readFromReplicas ? '' : 'read-from replicas',
      readPercent > 0 && readPercent < 100 ? '' : 'reads 50',
      hasKeys ? '' : 'keys 100',
    ].join('; '),
};

/** The light workload depends on these, so they are met before it is chosen. */
const OF_TOPOLOGY: ReadonlySet<MetricNeed> = new Set(['cluster', 'replicas']);

/**
 * Returns the question with the settings and the workload that a metric needs, and the new settings as
 * text. A setting that the question varies is left alone, and so are its cases.
 */
export function withNeedsOf(
  question: Question,
  metric: MetricName,
): { readonly question: Question; readonly added: string } {
  const { needs = [] } = METRICS[metric];
  const built = needs
    .filter((need) => OF_TOPOLOGY.has(need))
    .reduce(withNeed, withFittingWorkload(question, false));
  const cases = question.cases.map((one) => ({ ...one, metrics: [...one.metrics, metric] }));
  const { settings } = needs
    .filter((need) => !OF_TOPOLOGY.has(need))
    .reduce(withNeed, withFittingWorkload({ ...built, cases }));
  const [before, after] = [textsOf(question.settings), textsOf(settings)];
  if (after.symmetricDifference(before).size === 0) return { question, added: '' };
  return { question: { ...question, settings }, added: [...after.difference(before)].join('; ') };
}

function textsOf(settings: string): ReadonlySet<string> {
  return new Set(splitSettings(settings).map(({ text }) => text));
}

function withNeed(question: Question, need: MetricNeed): Question {
  const present = splitSettings(question.settings);
  const varied = new Set(question.choices.flatMap(splitSettings).map(({ name }) => name));
  const hasKeys = present.some(({ name }) => name === 'keys');
  const lacking = splitSettings(LACKING[need](deployedBy(question), hasKeys)).filter(
    ({ name }) => !varied.has(name),
  );
  if (lacking.length === 0) return question;
  const isReplaced = (setting: Setting): boolean =>
    lacking.some(({ name }) => name === setting.name) ||
    (need === 'cluster' && (setting.name === 'sentinels' || isSentinelSetting(setting)));
  const settings = [...present.filter((one) => !isReplaced(one)), ...lacking];
  return { ...question, settings: settings.map(({ text }) => text).join('; ') };
}
