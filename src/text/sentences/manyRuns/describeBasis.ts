/**
 * Describes the base configuration of an experiment: the deployment, directives and workload before
 * any of the compared settings are applied.
 */
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import type { T } from '../../i18n/translate.ts';
import { directivesOf } from '../../../model/formats/settings/directivesOf.ts';
import type { ManyRuns } from '../../../analysis/runs/experiments/ManyRuns.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import { findSetting, splitSettings } from '../../../model/formats/settings/Setting.ts';
import { deployedBy } from '../../../analysis/runs/experiments/builtInQuestions.ts';
import { isLight } from '../../../analysis/runs/experiments/lightWorkload.ts';
import { describeDeployment } from './describeQuestion.ts';
import { serverIn } from '../../../model/formats/settings/serverSetting.ts';
import { SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import { writeWorkloadChange } from '../../../model/formats/settings/workloadSettings.ts';
import type { WorkloadSetup } from '../../../model/protocol/RunSetup.ts';
import { describeSettings } from './describeSettings.ts';
import { haveTraffic } from '../../../analysis/runs/experiments/planRuns.ts';
import { durationUsIn } from '../../../analysis/runs/experiments/timedCases.ts';
import { formatSpan } from '../../../model/base/formatTime.ts';

export function describeBasis(t: T, question: Question): readonly string[] {
  const setup = deployedBy(question);
  const directives = directivesOf(setup).join('; ');
  const durationUs = durationUsIn(question);
  const mbit = setup.network.bandwidthBps / 1e6;
  return [
    t('runs.basis', { deployment: describeDeployment(t, question) }),
    directives === '' ? t('runs.basisDefaults') : t('runs.basisDirectives', { directives }),
    ...(mbit > 0 ? [t('runs.basisBandwidth', { mbit })] : []),
    ...describeLoad(t, question),
    ...(durationUs === null ? [] : [t('runs.basisDuration', { time: formatSpan(durationUs) })]),
    ...describeNearestServers(t, question),
  ];
}

/** Reports each requested version that is simulated by the profile of another version. */
function describeNearestServers(t: T, { settings, choices }: Question): readonly string[] {
  const sentences = [settings, ...choices]
    .map(serverIn)
    .flatMap((found) =>
      found?.insteadOf
        ? [t('runs.basisNearest', { given: found.insteadOf, server: SERVER_LABELS[found.name] })]
        : [],
    );
  return [...new Set(sentences)];
}

function describeLoad(t: T, question: Question): readonly string[] {
  const setup = deployedBy(question);
  const { clients, ratePerSecond, readPercent, valueBytes, keySpace, waitMs, replay, traffic } =
    setup.workload;
  if (clients === 0) return [];
  if (replay !== null) return [t('runs.basisReplay')];
  const isFilled = findSetting(splitSettings(question.settings), 'keys') !== undefined;
  return [
    t('runs.basisLoad', {
      clients: t(traffic ? 'runs.basisPool' : 'runs.setting_clients', { count: clients }),
      reads: readPercent,
      bytes: formatInteger(valueBytes),
    }),
    ...(traffic ? [t('runs.basisTraffic', { settings: describeTraffic(t, setup.workload) })] : []),
    ...(isLight(setup)
      ? [t('runs.basisLight', { rate: t('runs.setting_rate', { count: ratePerSecond }) })]
      : []),
    ...(waitMs === undefined ? [] : [t('runs.basisWait', { ms: waitMs })]),
    t(isFilled ? 'runs.basisFilled' : 'runs.basisEmpty', { keys: formatInteger(keySpace) }),
  ];
}

function describeTraffic(t: T, workload: WorkloadSetup): string {
  const { traffic: _traffic, ...plain } = { ...workload, readFromReplicas: false };
  const settings = splitSettings(writeWorkloadChange(plain, workload)).toReversed();
  return settings.map((one) => describeSettings(t, [one]).label).join(' · ');
}

/**
 * Explains which writes count as failed or blocked. If all configurations have the same steady
 * workload, it also gives the expected number of writes.
 */
export function describeUnwritten(t: T, { choices }: ManyRuns): string {
  if (haveTraffic(choices)) return t('runs.unwrittenTraffic');
  const [due = 0, ...others] = new Set(
    choices.map(({ setup: { workload } }) =>
      workload.clients === 0 || workload.replay !== null
        ? 0
        : Math.round((workload.ratePerSecond * (100 - workload.readPercent)) / 100),
    ),
  );
  const scale =
    due > 0 && others.length === 0 ? t('runs.unwrittenDue', { due: formatInteger(due) }) : '';
  return t('runs.unwrittenNote', { scale });
}
