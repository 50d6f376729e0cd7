/**
 * Formats the parts of an experiment definition and its metrics, for the page and the command line.
 */
import { shorten } from '../../../model/base/shorten.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import { translateOptional, type T } from '../../i18n/translate.ts';
import { holdsData, isSentinel } from '../../../model/protocol/deployment.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { directivesOf } from '../../../model/formats/settings/directivesOf.ts';
import { setsSetting, sitesOf } from '../../../analysis/runs/experiments/editQuestion.ts';
import {
  METRICS,
  type MetricName,
  type Distribution,
} from '../../../model/formats/questions/metrics.ts';
import type { FaultSequence } from '../../../analysis/runs/experiments/searchFaults.ts';
import type { Case, Question } from '../../../model/formats/questions/Question.ts';
import { redactCase } from '../../../model/formats/questions/redactQuestion.ts';
import { redact } from '../../../model/formats/redact.ts';
import {
  FAILURE_INTERVAL,
  FAULT_LENGTH,
} from '../../../model/formats/settings/readExperimentSettings.ts';
import { splitSettings } from '../../../model/formats/settings/Setting.ts';
import {
  cutsOffMasterAndClient,
  kindOf,
  splitsClients,
} from '../../../analysis/runs/experiments/defaultCases.ts';
import { deployedBy } from '../../../analysis/runs/experiments/builtInQuestions.ts';
import { modeOf } from '../../../model/formats/settings/withTopology.ts';
import { isServerSetting, serverIn } from '../../../model/formats/settings/serverSetting.ts';
import {
  DEFAULT_SERVER,
  SERVER_LABELS,
  type ServerName,
} from '../../../model/protocol/servers/serverNames.ts';
import { serverVersion } from '../../../model/formats/settings/serverFacts.ts';
import { describeSettings, hasWords, LABEL_CHARS } from './describeSettings.ts';
import type { RecurringFailures } from '../../../model/formats/faults/randomFaults.ts';
import { formatSpan } from '../../../model/base/formatTime.ts';
import { recurringOf } from '../../../analysis/runs/experiments/timedCases.ts';

/** Maximum number of characters of configuration directives in an exported image's caption. */
const DIRECTIVES_CHARS = 120;

export function describeDeployment(t: T, question: Question): string {
  const setup = deployedBy(question);
  const { shards: masters, processes, workload } = setup;
  const servers = processes.filter((one) => holdsData(one) && one.shard < masters).length;
  const nodes = t(`runs.deployed_${modeOf(setup)}`, {
    masters: t('runs.setting_masters', { count: masters }),
    replicas: t('runs.replicas', { count: servers - masters }),
    sentinels: t('runs.setting_sentinels', { count: processes.filter(isSentinel).length }),
  });
  const sites = sitesOf(question).names.length;
  const deployment = sites > 1 ? t('runs.deployedSites', { deployment: nodes, sites }) : nodes;
  const rate = workload.clients === 0 ? 0 : workload.ratePerSecond || '∞';
  const sized = setup.serverSize === 'small' ? t('runs.deployedSmall', { deployment }) : deployment;
  const { application } = workload;
  const used = application
    ? t('runs.deployedApplication', { deployment: sized, rate: application.ratePerSecond })
    : sized;
  const loaded =
    application && rate === 0 ? used : t('runs.deployedLoad', { deployment: used, rate });
  // A choice may select another server, and the default server is named only in the caption.
  const [server = DEFAULT_SERVER, ...others] = serversOf(question);
  return server === DEFAULT_SERVER || others.length > 0
    ? loaded
    : `${SERVER_LABELS[server]} · ${loaded}`;
}

/** The distinct servers on which an experiment's choices run. */
function serversOf({ setup, settings, choices }: Question): readonly ServerName[] {
  const shared = serverIn(settings)?.name ?? setup.server ?? DEFAULT_SERVER;
  return [...new Set(choices.map((choice) => serverIn(choice)?.name ?? shared))];
}

export function describeChoice(t: T, choice: string): string {
  return describeSettings(t, splitSettings(redact(choice))).label || t('runs.asItIs');
}

/** Describes a choice as the subject of a sentence. A phrase such as "No replicas" needs quotes. */
export function quoteChoice(t: T, choice: string): string {
  const label = describeChoice(t, choice);
  const isPhrase = splitSettings(redact(choice)).some(
    (one) => !isServerSetting(one) && hasWords(t, one),
  );
  return isPhrase ? t('runs.quoted', { label }) : label;
}

/** Describes a choice as the condition of a result, or returns null if it changes no setting. */
export function describeCondition(t: T, choice: string): string | null {
  const settings = splitSettings(redact(choice));
  return settings.length === 0 ? null : describeSettings(t, settings).condition;
}

/**
 * Returns the labels of the compared configurations. If they all vary one directive, the labels are
 * just the values, and the second result is the setting's name.
 */
export function describeChoices(
  t: T,
  choices: readonly string[],
): readonly [readonly string[], string] {
  const settings = choices.map((choice) => splitSettings(redact(choice)));
  const first = settings[0]?.[0];
  const isOne =
    choices.length > 1 && settings.every((all) => all.length === 1 && all[0]?.name === first?.name);
  if (!isOne || settings.flat().some((one) => hasWords(t, one)))
    return [choices.map((choice) => describeChoice(t, choice)), ''];
  return [
    settings.map(([one]) => shorten(one?.value ?? '', LABEL_CHARS)),
    first?.text.split(' ')[0] ?? '',
  ];
}

/**
 * @param deployed the experiment's run setup, which the caller can pass to avoid recomputing
 *   `deployedBy(question)`
 */
export function describeCase(
  t: T,
  one: Case | undefined,
  question: Question,
  deployed: RunSetup = deployedBy(question),
): string {
  const shown = one && redactCase(one, question);
  const name = shown?.name.trim().replaceAll(/\s*[\r\n]\s*/g, ' ') ?? '';
  const faults = (shown?.faults ?? [])
    .map((line) => line.trim())
    .filter((line) => /^[^#]/.test(line));
  const typical = kindOf(faults, deployed);
  if (name !== '' || faults.length === 0) return name || t('runs.caseNoFault');
  if (question.cases.length === 1 && splitsClients(faults)) return t('runs.caseSplitClients');
  const recurring = recurringOf(faults, deployed);
  if (recurring !== null) return describeRecurring(t, recurring, question);
  const quoted = `“${shorten(faults.join(', '), LABEL_CHARS)}”`;
  // With this setting, the time that a case gives for its repair does not apply.
  if (!setsSetting(question, FAULT_LENGTH))
    return typical ? t(`runs.case_${typical.kind}`, typical) : quoted;
  if (question.cases.length === 1 && cutsOffMasterAndClient(faults, deployed))
    return t('runs.variedCaseSplit');
  const varied = typical && translateOptional(t, `runs.variedCase_${typical.kind}`);
  return varied || t('runs.variedCase', { faults: quoted });
}

function describeRecurring(t: T, failures: RecurringFailures, question: Question): string {
  const { of, everyUs, forUs } = failures;
  if ([FAULT_LENGTH, FAILURE_INTERVAL].some((name) => setsSetting(question, name)))
    return t(`runs.randomCase_${of}`);
  return t(`runs.recurringCase_${of}`, { every: formatSpan(everyUs), length: formatSpan(forUs) });
}

/** Formats a value without its unit. */
function formatValue(t: T, metric: MetricName, value: number): string {
  if (!Number.isFinite(value)) return t(Number.isNaN(value) ? 'runs.unknown' : 'runs.never');
  const { unit } = METRICS[metric];
  const isCount = (unit === 'count' || unit === 'runs') && Number.isInteger(value);
  if (value === 0 || value >= 100 || isCount) return formatInteger(value);
  if (unit === '%' && value < 0.01) return value.toPrecision(1);
  // Near 100 %, two digits of the remainder tell 99.95 % from 99.9990 %.
  if (unit === '%' && value > 99) return value.toFixed(1 - Math.floor(Math.log10(100 - value)));
  return value.toFixed(value < 1 ? 2 : 1);
}

export function formatWithUnit(t: T, metric: MetricName, value: number): string {
  const { unit } = METRICS[metric];
  const hasUnit = Number.isFinite(value) && unit !== 'count' && unit !== 'runs';
  return hasUnit ? `${formatValue(t, metric, value)} ${unit}` : formatValue(t, metric, value);
}

/**
 * Formats the median and the 5th–95th percentile range or, for a metric that counts runs, the
 * number of affected runs out of the total.
 */
export function formatDistribution(
  t: T,
  metric: MetricName,
  spread: Distribution,
): readonly [string, string] {
  const { runs, some, low, median, high, most, unrecovered = 0 } = spread;
  if (runs === 0) return ['', ''];
  if (Number.isNaN(most)) return [t('runs.unknown'), ''];
  if (METRICS[metric].unit === 'runs') return [formatInteger(some), t('runs.ofRuns', { runs })];
  const format = (value: number): string => formatValue(t, metric, value);
  if (unrecovered > 0 && unrecovered < runs)
    return [format(median), t('runs.unrecoveredCell', { some: unrecovered, runs })];
  // If the metric is non-zero in too few runs to show in the percentile range, report those runs
  // explicitly. Otherwise the metric would appear to be zero in every run.
  if (high === 0 && most > 0)
    return [format(median), t('runs.rarely', { some, runs, most: format(most) })];
  return [format(median), format(low) === format(high) ? '' : `${format(low)}–${format(high)}`];
}

/** Formats the median with its range in parentheses. */
export function formatDistributionInline(t: T, metric: MetricName, spread: Distribution): string {
  return withRange(formatDistribution(t, metric, spread));
}

export function withRange([median, range]: readonly [string, string]): string {
  return range === '' ? median : `${median} (${range})`;
}

export function describeSequence(t: T, row: FaultSequence): string {
  return row.reduce((text, { act, who, second }, at) => {
    const [, site] = /^site (\d)$/.exec(who) ?? [];
    const fault = t(`runs.act_${act}`, {
      who: site === undefined ? who : t('runs.site', { site }),
    });
    const seconds = second - (row[at - 1]?.second ?? 0);
    return at === 0 ? fault : t('runs.later', { row: text, seconds, act: fault });
  }, '');
}

/** Returns the caption of an exported image. */
export function captionOf(t: T, question: Question): string {
  const { firstSeed: first, seeds } = question;
  const setup = deployedBy(question);
  const settings = splitSettings(redact(question.settings));
  const directives = directivesOf(setup).filter((line) =>
    settings.every(({ text }) => text !== line),
  );
  const isEmpty = setup.workload.clients > 0 && settings.every(({ name }) => name !== 'keys');
  const deployment = [
    describeDeployment(t, question),
    shorten(directives.join('; '), DIRECTIVES_CHARS),
    settings
      .map((one) => (hasWords(t, one) ? describeSettings(t, [one]).label : one.text))
      .join('; '),
    isEmpty ? t('runs.captionEmpty') : '',
  ]
    .filter((part) => part !== '')
    .join(' · ');
  const servers = serversOf(question).map(serverVersion);
  return t('runs.caption', { deployment, servers, first, last: first + seeds - 1 });
}
