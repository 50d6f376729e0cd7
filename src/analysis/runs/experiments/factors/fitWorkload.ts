/** Gives a question the light workload only while its results do not depend on the workload. */
import { METRICS } from '../../../../model/formats/questions/metrics.ts';
import type { Question } from '../../../../model/formats/questions/Question.ts';
import { splitSettings } from '../../../../model/formats/settings/Setting.ts';
import { WORKLOAD_SETTINGS } from '../../../../model/formats/settings/workloadSettings.ts';
import { deployedBy, sampleClients } from '../builtInQuestions.ts';
import { lightWorkload } from '../lightWorkload.ts';
import { listAskedMetrics } from './listAskedMetrics.ts';

/** These settings matter only under load. */
const OF_CAPACITY = /^(?:bandwidth|server-size|maxmemory|repl-backlog|client-output-buffer-limit)/;
/** The settings that `lightWorkload` and `sampleClients` write. */
const FITTED = /^(?:traffic|clients|rate|reads|value-bytes|pipeline)$/;

export function canUseLightWorkload(question: Question): boolean {
  const { choices, cases, worst } = question;
  const changesWorkload = choices
    .flatMap(splitSettings)
    .some(({ name }) => WORKLOAD_SETTINGS.includes(name) || OF_CAPACITY.test(name));
  const hasLoadFault = cases.some(({ faults }) =>
    faults.some((line) => line.endsWith(' the clients')),
  );
  const metrics = listAskedMetrics(question).map(([, metric]) => metric);
  return (
    worst === 0 &&
    !changesWorkload &&
    !hasLoadFault &&
    metrics.every((metric) => METRICS[metric].isLight)
  );
}

/** Adds or removes the light workload. A workload that the user has typed is kept. */
export function withFittingWorkload(
  question: Question,
  isLight = canUseLightWorkload(question),
): Question {
  const all = splitSettings(question.settings);
  const [present = '', base = ''] = [true, false].map((isFitted) =>
    all.flatMap(({ name, text }) => (FITTED.test(name) === isFitted ? text : [])).join('; '),
  );
  const deployed = deployedBy({ setup: question.setup, settings: base });
  const light = lightWorkload(deployed);
  const full = sampleClients(deployed);
  const wanted = (isLight && light) || full;
  if (present === wanted || !['', light, full].includes(present)) return question;
  return { ...question, settings: [base, wanted].filter((text) => text !== '').join('; ') };
}
