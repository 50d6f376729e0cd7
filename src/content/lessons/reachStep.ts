/** Moves a lesson's run to a step that opens a run, has a `moment`, or is on another `branch`. */
import type { Lesson, LessonWorld, Step } from '../../model/formats/lessons/Lesson.ts';
import type { LessonHost } from './LessonHost.ts';
import type { LessonPosition, LessonRun } from './LessonRun.ts';
import type { LessonState } from './LessonState.ts';
import { findTarget, IDLE_US, isOnOtherBranch, LEAD_US, openingOf, planWay } from './stepTarget.ts';

export type StepArrival = Pick<LessonState, 'facts' | 'moment'>;

export interface Journey {
  readonly host: LessonHost;
  readonly world: LessonRun;
  readonly lesson: Lesson;
  /** Whether the player still waits for this step. */
  readonly isWanted: () => boolean;
}

export interface StepPlayback {
  /** Called before the picture leaves the previous step. */
  readonly onLeave: (isOtherBranch: boolean) => void;
  /** Called before the playback begins, with the time at which it ends. */
  readonly onPlay: (untilUs: number) => void;
}

interface Opening {
  readonly seed: number;
  readonly script: readonly string[];
  readonly changes: LessonWorld | undefined;
}

/** Opens a run at a step, without any playback. A recorded lesson ignores `opening`. */
export async function openAtStep(
  journey: Journey,
  step: Step | undefined,
  { seed, script, changes }: Opening,
): Promise<StepArrival | null> {
  const { host, world, lesson } = journey;
  const recorded = openingOf(lesson, step?.branch);
  if (step === undefined || recorded === null) {
    const facts = await world.open(lesson, seed, script, changes);
    if (facts === null || step?.moment === undefined) return facts && { facts, moment: null };
    return reachStep(journey, step, null);
  }
  if (!(await passIdleStart(world, step, recorded)) || !journey.isWanted()) return null;
  const target = await findTarget(host.ask, lesson, step, recorded);
  if (!target.ok || !journey.isWanted() || !(await world.goTo(target.value.place))) return null;
  const facts = await world.readFacts(target.value.moments);
  return facts && { facts, moment: target.value.moment };
}

/**
 * Opens a run just before its first input, if a long idle period precedes that input and the step
 * follows it. The search for the step's moment then continues from there. Otherwise the search would
 * simulate the period a second time, and it reports no progress.
 *
 * @returns false if a request failed
 */
async function passIdleStart(
  world: LessonRun,
  { moment }: Step,
  recorded: LessonPosition,
): Promise<boolean> {
  const firstUs = recorded.inputs[0]?.atUs ?? 0;
  const mayPrecedeInputs =
    moment === undefined || moment.kind === 'start' || moment.kind === 'sync';
  if (mayPrecedeInputs || firstUs <= IDLE_US) return true;
  return world.goTo({ ...recorded, atUs: firstUs - LEAD_US });
}

/**
 * @param playback null if the way to the step is skipped
 * @returns null if a request failed, or if the step is no longer wanted
 */
export async function reachStep(
  { host, world, lesson, isWanted }: Journey,
  step: Step,
  playback: StepPlayback | null,
): Promise<StepArrival | null> {
  await world.comeBack();
  const here = world.place;
  const found = await findTarget(host.ask, lesson, step, here);
  if (!found.ok || !isWanted()) return null;
  const { place, moment, moments } = found.value;
  const fromUs = playback === null ? place.atUs : found.value.fromUs;
  const isOtherBranch = isOnOtherBranch(step, here);
  if (isOtherBranch || fromUs < place.atUs) playback?.onLeave(isOtherBranch);
  if ((isOtherBranch || fromUs < here.atUs) && !(await world.goTo({ ...place, atUs: fromUs })))
    return null;
  if (playback !== null && fromUs < place.atUs) {
    const segments = await planWay(host.ask, found.value);
    if (!isWanted()) return null;
    playback.onPlay(place.atUs);
    await host.play(segments);
  }
  if (!isWanted()) return null;
  await world.advanceTo(place.atUs);
  const facts = await world.readFacts(moments);
  return facts && { facts, moment };
}
