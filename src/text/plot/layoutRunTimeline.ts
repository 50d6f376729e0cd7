/** Lays out one run of an experiment along its duration: a row of faults above a row of outages. */
import type { RunTimeline } from '../../analysis/runs/experiments/runTimeline.ts';
import { formatSpan } from '../../model/base/formatTime.ts';
import { HOUR_US, MINUTE_US, SECOND_US } from '../../model/base/timeUnits.ts';
import type { Period } from '../../model/protocol/Measuring.ts';
import type { T } from '../i18n/translate.ts';
import { drawBox, drawText, SMALL, textWidthPx, type PlotDrawing, type Tint } from './shapes.ts';

const FAULTS_PX = 26;
const SERVICE_Y = FAULTS_PX + 6;
const SERVICE_PX = 20;
const HEIGHT_PX = SERVICE_Y + SERVICE_PX + 22;
/** A shorter period would not be visible. */
const MARK_PX = 2;
const STEPS_US = [
  ...[1, 2, 5, 10, 15, 30].flatMap((count) => [count * SECOND_US, count * MINUTE_US]),
  ...[1, 2, 3, 6, 12, 24, 48, 120].map((count) => count * HOUR_US),
].toSorted((a, b) => a - b);

export function layoutRunTimeline(t: T, timeline: RunTimeline, width: number): PlotDrawing {
  const { durationUs, faults, outages, hasOnlyPowerCuts, isReadOnly } = timeline;
  const faultsName = t(hasOnlyPowerCuts ? 'runs.stripMachines' : 'runs.stripFaults');
  const serviceName = t(isReadOnly ? 'runs.stripReads' : 'runs.stripWrites');
  const left = Math.max(textWidthPx(faultsName, SMALL), textWidthPx(serviceName, SMALL)) + 10;
  const xOf = (atUs: number): number => left + (atUs / durationUs) * (width - left - MARK_PX);
  const box = ([fromUs, toUs]: Period, y: number, height: number, tint: Tint) =>
    drawBox({ x: xOf(fromUs), y }, Math.max(MARK_PX, xOf(toUs) - xOf(fromUs)), height, tint);
  const lanes = assignLanes(faults);
  const lanePx = FAULTS_PX / Math.max(2, ...lanes.map((lane) => lane + 1));
  const stepUs = STEPS_US.find((step) => xOf(step) - left >= Math.max(70, (width - left) / 5));
  const ticks = Array.from(
    { length: Math.floor(durationUs / (stepUs ?? durationUs)) + 1 },
    (_, at) => at * (stepUs ?? durationUs),
  );
  const shapes = [
    drawText(faultsName, { x: 0, y: FAULTS_PX - 7 }, SMALL),
    drawText(serviceName, { x: 0, y: SERVICE_Y + SERVICE_PX / 2 }, SMALL),
    ...faults.map((period, at) =>
      box(period, FAULTS_PX - ((lanes[at] ?? 0) + 1) * lanePx, 0.9 * lanePx, {
        ink: 'paused',
        opacity: 1,
      }),
    ),
    box([0, durationUs], SERVICE_Y, SERVICE_PX, { ink: 'shard-1', opacity: 0.22 }),
    ...outages.map((period) => box(period, SERVICE_Y, SERVICE_PX, { ink: 'failed', opacity: 1 })),
    ...ticks.map((atUs) => {
      const anchor = xOf(atUs) > width - 20 ? 'end' : 'middle';
      const look = atUs === 0 ? SMALL : ({ ...SMALL, anchor } as const);
      return drawText(
        atUs === 0 ? '0' : formatSpan(atUs),
        { x: xOf(atUs), y: HEIGHT_PX - 8 },
        look,
      );
    }),
  ];
  return { width, height: HEIGHT_PX, shapes };
}

/** Stacks the periods that overlap. They are in the order of their starts. */
function assignLanes(periods: readonly Period[]): readonly number[] {
  const endsUs: number[] = [];
  return periods.map(([fromUs, toUs]) => {
    const free = endsUs.findIndex((endUs) => endUs <= fromUs);
    const lane = free < 0 ? endsUs.length : free;
    endsUs[lane] = toUs;
    return lane;
  });
}
