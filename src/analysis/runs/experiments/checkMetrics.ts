/** Decides which metrics an experiment's deployments have, and rejects a question that asks for another. */
import { nearestWord } from '../../../model/base/nearestWord.ts';
import { InputError } from '../../../model/formats/InputError.ts';
import {
  fieldOf,
  INFO_COMMANDS,
  isFieldMetric,
  type FieldMetricName,
} from '../../../model/formats/questions/fieldMetrics.ts';
import { INFO_FIELDS } from '../../../model/formats/questions/infoFields.table.ts';
import {
  METRIC_NAMES,
  METRICS,
  type MetricName,
} from '../../../model/formats/questions/metrics.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import { needsApplication } from '../../../model/formats/settings/applicationSettings.ts';
import { hasSlots } from '../../../model/protocol/deployment.ts';
import type { InfoCommand } from '../../../model/protocol/Measuring.ts';
import type { MetricNeed } from '../../../model/protocol/metrics/Metric.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { listAskedMetrics } from './factors/listAskedMetrics.ts';

type Choices = readonly { readonly setup: RunSetup }[];

/** The needs without which a metric has no value. */
const REQUIRED: Readonly<Partial<Record<MetricNeed, (setup: RunSetup) => boolean>>> = {
  traffic: ({ workload }) => workload.traffic !== undefined && workload.clients > 0,
  application: ({ workload }) => workload.application !== undefined,
  cluster: hasSlots,
};

/** Whether every deployment meets a need. A need that is not required counts as met. */
export function allHave(choices: Choices, need: MetricNeed): boolean {
  return choices.every(({ setup }) => REQUIRED[need]?.(setup) ?? true);
}

function findMissingNeed(choices: Choices, metric: MetricName): MetricNeed | undefined {
  return METRICS[metric].needs?.find((need) => !allHave(choices, need));
}

/** The catalogue's metrics that every one of these deployments can measure. */
export function metricsOf(choices: Choices): readonly MetricName[] {
  return METRIC_NAMES.filter((name) => findMissingNeed(choices, name) === undefined);
}

/** The metrics of a question that its runs measure only because it names them. */
export function listRequestedMetrics(question: Question): readonly MetricName[] {
  const asked = new Set(listAskedMetrics(question).map(([, metric]) => metric));
  return [...asked].filter((metric) => METRICS[metric].isOnRequest);
}

/** The metrics that an experiment's runs have, which are the columns of its exports. */
export function listMeasuredMetrics(question: Question, choices: Choices): readonly MetricName[] {
  const always = metricsOf(choices).filter((metric) => !METRICS[metric].isOnRequest);
  return [...always, ...listRequestedMetrics(question)];
}

/** The numeric fields of INFO or CLUSTER INFO that any simulated server has, as names of metrics. */
export function listFieldMetrics(command: InfoCommand): readonly FieldMetricName[] {
  return INFO_FIELDS[command].map((field) => `${command}.${field}` as FieldMetricName);
}

/** @throws InputError */
export function checkMetrics(question: Question, choices: Choices): void {
  for (const [, name] of listAskedMetrics(question)) {
    if (isFieldMetric(name)) checkField(name);
    const need = findMissingNeed(choices, name);
    if (need === 'application') throw needsApplication(name);
    if (need === 'traffic') {
      const text = `The metric ${name} needs clients with traffic in every choice. Add the setting "traffic even".`;
      throw new InputError('needsTraffic', text, { name });
    }
    if (need === 'cluster') {
      const text = `The metric ${name} needs Cluster in every choice. Add the setting "mode cluster".`;
      throw new InputError('metricNeedsCluster', text, { name });
    }
  }
}

/** @throws InputError */
function checkField(name: FieldMetricName): void {
  const known = [...listFieldMetrics('info'), ...listFieldMetrics('clusterInfo')];
  if (known.includes(name)) return;
  const { command, field } = fieldOf(name);
  const fields = known.map((one) => fieldOf(one).field);
  const nearest = known[fields.indexOf(nearestWord(field, fields) ?? '')];
  const params = { command: INFO_COMMANDS[command], field };
  const text = `${params.command} has no numeric field "${field}".`;
  if (nearest === undefined) throw new InputError('noInfoField', text, params);
  throw new InputError('nearInfoField', `${text} Did you mean ${nearest}?`, { ...params, nearest });
}
