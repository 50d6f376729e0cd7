/** The answer in sentences: the verdict first, then what speaks against each other choice. Each names its runs. */
import { formatWhole } from '../../charts/formatQuantity.ts';
import type { T } from '../../i18n/translate.ts';
import { METRICS, spreadOf, type MetricName } from '../../formats/questions/metrics.ts';
import type { Experiment } from '../../analysis/experiments/Experiment.ts';
import { checkRequirements, type Judged } from '../../analysis/experiments/requirements.ts';
import type { ManyRuns } from '../../analysis/experiments/ManyRuns.ts';
import { passwordsOf } from '../../formats/questions/redactQuestion.ts';
import { redact } from '../../formats/redact.ts';
import { SEARCH_SEEDS, type WorstSearch } from '../../analysis/experiments/WorstSearch.ts';
import { sayCase, sayChoice, sayRow, sayWithUnit } from './sayQuestion.ts';

interface Told {
  readonly inCase: number;
  readonly figure: MetricName;
  readonly runs: number;
}

/** @returns none while some choice has no run yet */
export function sayAnswer(t: T, { many, search }: Experiment): readonly string[] {
  const { choices } = many.question;
  const runs = Math.min(...choices.map((_, choice) => many.played(choice, 0).length));
  const ofRuns = runs === 0 ? [] : sayRuns(t, many, runs);
  return [...ofRuns, ...(search?.findings ? [sayWorst(t, search)] : [])];
}

/** Actions that the engine refused, such as the resuming of a node that is dead: the figures are of runs without them. */
export function sayRefusals(t: T, many: ManyRuns): readonly string[] {
  const { choices, cases } = many.question;
  return cases.flatMap((one, inCase) => {
    const runs = choices.flatMap((_, choice) => many.played(choice, inCase));
    const why = runs.find(({ figures }) => figures.refusal !== '')?.figures.refusal;
    return why === undefined
      ? []
      : [
          t('runs.refused', {
            case: sayCase(t, one, many.question),
            why: redact(why, passwordsOf(many.question)),
          }),
        ];
  });
}

/** The main figure of the first case leads where nothing must hold, and where the question is how long slots move. */
function sayRuns(t: T, many: ManyRuns, runs: number): readonly string[] {
  const { cases, must } = many.question;
  const figure = cases[0]?.figures[0] ?? 'outage';
  const isLed = must.length === 0 || figure === 'moving';
  return [
    ...(isLed ? [sayMedians(t, many, { inCase: 0, figure, runs })] : []),
    ...(must.length > 0 ? sayVerdict(t, many, runs) : []),
  ];
}

function sayVerdict(t: T, many: ManyRuns, runs: number): readonly string[] {
  const { question } = many;
  const { judged, holding } = checkRequirements(many);
  const names = question.choices.map((choice) => sayChoice(t, choice));
  const choices = holding.map((choice) => names[choice]).join(t('runs.or'));
  const isAlone = names.length === 1;
  const head =
    holding.length === 0
      ? t(isAlone ? 'runs.holdsNot' : 'runs.holdsNone')
      : t(holding.length === names.length ? 'runs.holdsAll' : 'runs.holds', {
          choices,
          runs,
          count: runs,
        });
  const against = judged.flatMap((all, choice) => {
    const broken = all.find(({ holds }) => !holds);
    if (broken === undefined) return [];
    const { spread, within } = broken;
    return t(isAlone ? 'runs.brokenAlone' : 'runs.broken', {
      choice: names[choice],
      what: sayBroken(t, broken),
      over: spread.runs - within,
      runs: spread.runs,
      count: spread.runs,
      case: sayCase(t, question.cases[broken.case], question),
      median: sayMedian(t, broken),
    });
  });
  // A choice that loses nothing may do so by writing nothing.
  const inCase = question.cases.findIndex(({ figures }) => figures.includes('unwritten'));
  if (inCase < 0 || holding.length === 0) return [head, ...against];
  const cost = sayMedians(t, many, { inCase, figure: 'unwritten', runs }, holding);
  return [`${head} ${cost}`, ...against];
}

/** Only where the median itself is beyond the bound. */
function sayMedian(t: T, { figure, spread: { median }, atMost }: Judged): string {
  if (METRICS[figure].unit === 'runs' || median <= atMost) return '';
  if (median === Infinity) return t('runs.brokenNever');
  return t('runs.brokenMedian', { median: sayWithUnit(t, figure, median) });
}

function sayBroken(t: T, { figure, atMost: bound }: Judged): string {
  if (figure === 'outage') return t('runs.broken_outage', { bound });
  if (figure === 'replaced' && bound < 1) return t('runs.broken_replaced');
  if (figure === 'lost')
    return t(bound < 1 ? 'runs.broken_lostAny' : 'runs.broken_lost', { bound });
  return t('runs.brokenOther', { figure: t(`runs.figure_${figure}`), bound });
}

/** One figure of one case, for these choices or for all. */
function sayMedians(
  t: T,
  many: ManyRuns,
  { inCase, figure, runs }: Told,
  choices: readonly number[] = [...many.question.choices.keys()],
): string {
  const { question } = many;
  const isByRuns = METRICS[figure].unit === 'runs';
  const medians = choices.map((index) => {
    const spread = spreadOf(many.values(index, inCase, figure));
    const value = isByRuns ? spread.some : spread.median;
    const median = value === Infinity ? t('runs.toldNever') : sayWithUnit(t, figure, value);
    const choice = sayChoice(t, question.choices[index] ?? '');
    if (choices.length === 1) return median;
    return t(choice === t('runs.asItIs') ? 'runs.toldAsItIs' : 'runs.toldChoice', {
      median,
      choice,
    });
  });
  return t(isByRuns ? 'runs.toldRuns' : 'runs.told', {
    figure: isTime(figure) ? t(`runs.time_${figure}`) : t(`runs.figure_${figure}`),
    case: sayCase(t, question.cases[inCase], question),
    runs,
    count: runs,
    medians: medians.join(t('runs.and')),
  });
}

/** Their names in charts end with the unit; in a sentence it stands behind the number. */
function isTime(figure: MetricName): figure is 'outage' | 'latency' | 'slowest' | 'moving' {
  return METRICS[figure].unit === 's' || METRICS[figure].unit === 'ms';
}

function sayWorst(t: T, { findings, tried }: WorstSearch): string {
  const worst = findings?.[0];
  if (worst === undefined) return t('runs.worstNone', { tried });
  const lost = formatWhole(worst.lost.median);
  return t('runs.worstIs', { row: sayRow(t, worst.row), lost, seeds: SEARCH_SEEDS });
}
