/** Makes the figures of a run. Each value of the control gets the steps and captions of its own run. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { FigureChart, SharedFigure } from '../../../model/formats/figures/SharedFigure.ts';
import type { Lesson, Step } from '../../../model/formats/lessons/Lesson.ts';
import { SUGGESTED_TEXT } from '../../../model/formats/lessons/placeholders.ts';
import { packBranch } from '../../../model/formats/lessons/recordedBranches.ts';
import type { ShownParts } from '../../../model/formats/lessons/stepParts.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import {
  keyOfMoment,
  type Moment,
  type MomentKind,
} from '../../../model/protocol/moments/Moment.ts';
import type { PairedRun } from '../../../model/protocol/RunPair.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import { momentsUntil, SEARCH_US } from '../findMoments.ts';
import type { Ask } from '../LessonHost.ts';
import { valueOf } from '../proposal/locateSteps.ts';
import { coversPeriod, periodStops, type FigurePeriod, type PeriodStop } from './periodStops.ts';
import type { RunControl } from './runControls.ts';

export interface RunFigureChoices {
  readonly title: LocalizedText;
  readonly period: FigurePeriod;
  readonly shows: ShownParts;
  readonly chart: FigureChart | null;
  readonly control: RunControl | null;
}

const LABELS: Readonly<Record<MomentKind | 'end', LocalizedText>> = {
  start: { en: 'Start', zh: '开始' },
  command: { en: 'Command', zh: '命令' },
  fault: { en: 'Fault', zh: '故障' },
  change: { en: 'Change', zh: '变更' },
  heal: { en: 'Repair', zh: '修复' },
  suspicion: { en: 'Suspicion', zh: '疑似下线' },
  fail: { en: 'Agreement', zh: '确认下线' },
  election: { en: 'Election', zh: '选举' },
  promotion: { en: 'Promotion', zh: '提升' },
  recovery: { en: 'Recovery', zh: '恢复' },
  sync: { en: 'Sync', zh: '同步' },
  migration: { en: 'Migration', zh: '迁移' },
  loss: { en: 'Loss', zh: '丢失' },
  end: { en: 'End', zh: '结束' },
};

/** The last step states these metrics if its run lacks an event that another value's run shows. */
const TALLIES: readonly (readonly [MomentKind, LocalizedText])[] = [
  [
    'promotion',
    {
      en: ' Completed failovers so far: {completedFailovers}.',
      zh: '至此完成的故障转移次数为 {completedFailovers}。',
    },
  ],
  [
    'loss',
    {
      en: ' Acknowledged writes lost so far: {lostWrites}.',
      zh: '至此丢失的已确认写入数为 {lostWrites}。',
    },
  ],
];

/** The first search for a period's moments ends this long after the period. */
const NEAR_US = 3 * SECOND_US;

const CALCULATOR_TEXT: LocalizedText = {
  en: 'Type a key to see its hash slot, and the master that owns the slot.',
  zh: '输入一个键，查看它的哈希槽，以及负责这个槽的主节点。',
};

/** @throws Error if the worker rejects one of the runs */
export async function figureOfRun(
  ask: Ask,
  run: RunPosition,
  { title, period, shows, chart, control }: RunFigureChoices,
): Promise<SharedFigure> {
  const played: { readonly variant: PairedRun; readonly stops: readonly PeriodStop[] }[] = [];
  for (const variant of control?.runs ?? [run])
    played.push({ variant, stops: await findStops(ask, { ...variant, atUs: run.atUs }, period) });
  const everyStop = played.flatMap(({ stops }) => stops);
  const lessons = played.map(({ variant, stops }) => {
    const texts = stops.map((_, at) =>
      at === stops.length - 1 ? closingText(stops, everyStop) : SUGGESTED_TEXT,
    );
    const steps = stops.map((stop, at) => stepAt(stop, texts[at] as LocalizedText, shows));
    return lessonOf({ ...variant, atUs: stops.at(-1)?.atUs ?? 0 }, title, steps);
  });
  const labelsByValue = played.map(({ stops }) =>
    stops.map(({ moment, place }) => LABELS[place === 'moment' ? moment.kind : place]),
  );
  return {
    name: 'shared',
    chart,
    setting: control && { label: control.label, values: control.values, initial: control.initial },
    lessons: lessons as [Lesson, ...Lesson[]],
    firstStep: 0,
    labels: labelsByValue[0] ?? [],
    labelsByValue,
  };
}

/** The slot calculator has one step, with the slots' owners at the run's position. */
export function slotCalculatorOf(run: RunPosition, title: LocalizedText): SharedFigure {
  const moment = { kind: 'start', subject: '', nth: 1, offsetUs: run.atUs } as const;
  const step = { moment, text: CALCULATOR_TEXT, shows: ['slots', 'keyslot'] };
  return {
    name: 'shared',
    chart: 'slotCalculator',
    setting: null,
    lessons: [lessonOf(run, title, [step])],
    firstStep: 0,
    labels: [null],
  };
}

/** With another value, the period's last event may happen later, so the search goes on until it is found. */
async function findStops(
  ask: Ask,
  run: RunPosition,
  period: FigurePeriod,
): Promise<readonly PeriodStop[]> {
  const endUs = period.last?.atUs ?? run.atUs;
  const search = async (untilUs: number): Promise<readonly Moment[]> =>
    valueOf(await momentsUntil(ask, packBranch(run), untilUs)).filter(
      ({ atUs }) => atUs <= untilUs,
    );
  const near = await search(endUs + NEAR_US);
  const isWhole = coversPeriod(near, period, endUs + NEAR_US);
  return periodStops(isWhole ? near : await search(endUs + SEARCH_US), period, endUs);
}

function closingText(own: readonly PeriodStop[], all: readonly PeriodStop[]): LocalizedText {
  const has = (stops: readonly PeriodStop[], kind: MomentKind): boolean =>
    stops.some(({ moment }) => moment.kind === kind);
  return TALLIES.filter(([kind]) => has(all, kind) && !has(own, kind)).reduce(
    (text, [, tally]) => ({ en: text.en + tally.en, zh: text.zh + tally.zh }),
    SUGGESTED_TEXT,
  );
}

function stepAt({ moment, atUs }: PeriodStop, text: LocalizedText, shows: ShownParts): Step {
  const offsetUs = atUs - moment.atUs;
  return { moment: { ...keyOfMoment(moment), ...(offsetUs > 0 && { offsetUs }) }, text, shows };
}

/** The lesson leaves out what the author did after the position. */
function lessonOf(run: RunPosition, title: LocalizedText, steps: readonly Step[]): Lesson {
  const inputs = run.inputs.filter(({ atUs }) => atUs <= run.atUs);
  const branches = [packBranch({ ...run, inputs })];
  return { name: 'figure', title, world: {}, branches, opensAtS: 0, steps };
}
