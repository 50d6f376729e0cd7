/** Turns a period of a run into a lesson, so that its video is made like a lesson's. */
import { must } from '../../../model/base/assert.ts';
import type { Lesson, Step } from '../../../model/formats/lessons/Lesson.ts';
import { SUGGESTED_TEXT } from '../../../model/formats/lessons/placeholders.ts';
import { packBranch } from '../../../model/formats/lessons/recordedBranches.ts';
import { keyOfMoment, type Moment } from '../../../model/protocol/moments/Moment.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import { partsWithView, type StepPicture } from '../editing/editPicture.ts';
import { chooseMoments } from '../proposal/chooseMoments.ts';
import { suggestedView } from '../proposal/suggestedView.ts';
import { titleOf } from '../proposal/titleOf.ts';

export interface RunRange {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface RangeLesson {
  readonly lesson: Lesson;
  /** The time of each step. */
  readonly stopsUs: readonly number[];
  /** The indexes of the steps after the first one, the most important first. */
  readonly ranking: readonly number[];
}

/** A video stops at this many of the period's moments at most, and plays through the others. */
const MOMENTS_MAX = 8;
/** The period's end gets no step of its own if it follows the last step this closely. */
const END_GAP_US = 100_000;

/** @param moments all moments of the run, from its start */
export function lessonOfRange(
  run: RunPosition,
  moments: readonly Moment[],
  { fromUs, toUs }: RunRange,
  view: StepPicture,
): RangeLesson {
  const within = moments.filter(({ atUs }) => atUs > fromUs && atUs <= toUs);
  const { main, details } = chooseMoments(within);
  // A short clip of a failover that loses writes must say so, even if it cannot show the promotion.
  const first = [...main.slice(0, 1), ...main.filter(({ kind }) => kind === 'loss')];
  const important = [...new Set([...first, ...main, ...details])].slice(0, MOMENTS_MAX);
  const chosen = within.filter((one) => important.includes(one));
  const stopAt = (atUs: number) => {
    const moment = moments.findLast((one) => one.atUs <= atUs);
    return { moment: must(moment, 'a run begins with a moment'), atUs };
  };
  const hasEnd = toUs - (chosen.at(-1)?.atUs ?? -Infinity) > END_GAP_US;
  const stops = [
    stopAt(fromUs),
    ...chosen.map((moment) => ({ moment, atUs: moment.atUs })),
    ...(hasEnd ? [stopAt(toUs)] : []),
  ];
  // All steps show the same parts, so that the picture keeps its layout.
  const hasCommands = chosen.some(({ kind }) => kind === 'command');
  const parts = stops.flatMap(({ moment }) => suggestedView(moment, hasCommands));
  const shows = partsWithView([...new Set([...parts, 'opinions', 'timeline'])], view);
  const steps = stops.map(({ moment, atUs }): Step => {
    const offsetUs = atUs - moment.atUs;
    const key = { ...keyOfMoment(moment), ...(offsetUs > 0 && { offsetUs }) };
    return { text: SUGGESTED_TEXT, moment: key, shows };
  });
  const branches = [packBranch({ ...run, atUs: toUs })];
  const ranking = important.map((one) => chosen.indexOf(one) + 1);
  return {
    lesson: { ...titleOf(chosen), world: {}, branches, opensAtS: 0, steps },
    stopsUs: stops.map(({ atUs }) => atUs),
    ranking: hasEnd ? [...ranking, steps.length - 1] : ranking,
  };
}
