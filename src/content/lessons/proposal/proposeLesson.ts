/** Proposes a lesson that tells the story of the open run, and that can be presented without editing. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { Lesson, PackedBranch, Step } from '../../../model/formats/lessons/Lesson.ts';
import { SUGGESTED_TEXT } from '../../../model/formats/lessons/placeholders.ts';
import { packBranch } from '../../../model/formats/lessons/recordedBranches.ts';
import { RUN_US_MAX } from '../../../model/protocol/limits.ts';
import type { BranchSummary } from '../../../model/protocol/messages.ts';
import { keyOfMoment, type Moment } from '../../../model/protocol/moments/Moment.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { inputsDifferAtUs } from '../compareRuns.ts';
import { rememberMoments, SEARCH_US } from '../findMoments.ts';
import type { Ask } from '../LessonHost.ts';
import { LEAD_US } from '../stepTarget.ts';
import { chooseMoments } from './chooseMoments.ts';
import { valueOf } from './locateSteps.ts';
import { suggestedView } from './suggestedView.ts';
import { titleOf } from './titleOf.ts';

const STEPS_MAX = 8;
/** Another branch is told by its first different action and by its outcome. */
const BRANCH_STEPS = 2;
/** A run without actions is shown at this time at the latest, when its startup is usually over. */
const CALM_US = 10 * SECOND_US;

interface Recording {
  readonly packed: PackedBranch;
  readonly moments: readonly Moment[];
}

interface Stop {
  readonly branch: number;
  readonly moment: Moment;
  readonly offsetUs: number;
}

/** @throws Error if the worker has no run that can be replayed */
export async function proposeLesson(ask: Ask): Promise<Lesson> {
  // Each reply may wait for the page to render, so the requests are sent together.
  const [branchTree, attached, known] = await Promise.all([
    ask('branch.tree', null),
    ask('run.attach', null),
    ask('run.moments', null),
  ]);
  const tree = valueOf(branchTree);
  const { setup } = valueOf(attached);
  const open = tree.branches.find(({ id }) => id === tree.branch) as BranchSummary;
  const first = await record(ask, setup, open, valueOf(known));
  const { main, details } = chooseMoments(open.inputs.length === 0 ? [] : first.moments);
  const opening = findOpening(setup, open, first.moments, main.length + details.length > 0);
  const story = main.slice(0, STEPS_MAX - opening.length);
  const branches = [first.packed];
  const repeats: Stop[] = [];
  const roomLeft = (): number => STEPS_MAX - opening.length - story.length - repeats.length;
  for (const { other, differsAtUs } of listVariants(tree.branches, open)) {
    if (roomLeft() < BRANCH_STEPS) break;
    const { packed, moments } = await record(ask, setup, other, null);
    const stops = stopsAt(tellVariant(moments, differsAtUs), moments, branches.length);
    if (stops.length > 0) branches.push(packed);
    repeats.push(...stops);
  }
  const chosen = [...story, ...details.filter((one) => !story.includes(one)).slice(0, roomLeft())];
  const stops = [...opening, ...stopsAt(chosen, first.moments, 0), ...repeats];
  return { ...titleOf(chosen), world: {}, branches, opensAtS: 0, steps: stepsOf(stops) };
}

/**
 * Packs a branch without the idle time at its end. If it ends before its last action has had its
 * consequences, as in the middle of a failover, they are simulated.
 *
 * @param known the moments up to the branch's head, if the worker has them
 */
async function record(
  ask: Ask,
  setup: RunSetup,
  { inputs, headUs }: BranchSummary,
  known: readonly Moment[] | null,
): Promise<Recording> {
  const lastInputUs = inputs.at(-1)?.atUs ?? -Infinity;
  const settledUs = Math.min(RUN_US_MAX, Math.max(0, lastInputUs + SEARCH_US));
  const isKnown = known !== null && (headUs >= settledUs || isSettled(known, lastInputUs));
  const untilUs = isKnown ? headUs : settledUs;
  const moments = isKnown
    ? known
    : valueOf(await ask('run.moments', { setup, inputs, atUs: untilUs }));
  const lastUs = Math.max(lastInputUs, moments.at(-1)?.atUs ?? 0);
  const atUs = Math.max(lastUs, Math.min(headUs, lastUs + CALM_US));
  const packed = packBranch({ setup, inputs, atUs });
  rememberMoments(packed, { untilUs, moments });
  return { packed, moments };
}

/** Whether the last action is followed by a recovery, and no failover has begun since. */
function isSettled(moments: readonly Moment[], lastInputUs: number): boolean {
  const later = moments.filter(({ atUs, kind }) => atUs >= lastInputUs && kind !== 'sync');
  const hasRecovered = (subject: string): boolean =>
    later.some((one) => one.kind === 'recovery' && one.subject === subject);
  const failing = later.filter(({ kind }) => kind === 'suspicion' || kind === 'fail');
  return failing.length > 0 && failing.every(({ subject }) => hasRecovered(subject));
}

/** Returns the step that shows the calm state before the first action, if there is such a state. */
function findOpening(
  { processes }: RunSetup,
  { inputs, headUs }: BranchSummary,
  moments: readonly Moment[],
  hasStory: boolean,
): readonly Stop[] {
  const [start, next] = moments as readonly [Moment, ...Moment[]];
  const firstUs = Math.min(inputs[0]?.atUs ?? Infinity, next?.atUs ?? Infinity);
  if (hasStory && (firstUs === 0 || processes.length === 0)) return [];
  const beforeUs = Math.max(firstUs - LEAD_US, Math.floor(firstUs / 2));
  const offsetUs = hasStory ? beforeUs : Math.min(headUs, CALM_US, beforeUs);
  return [{ branch: 0, moment: start, offsetUs }];
}

/** Lists the other branches that have an action of their own, the newest first and each story once. */
function listVariants(branches: readonly BranchSummary[], open: BranchSummary) {
  const isPartOf = (one: BranchSummary, whole: BranchSummary): boolean =>
    inputsDifferAtUs(one.inputs, whole.inputs.slice(0, one.inputs.length)) === Infinity;
  const variants: BranchSummary[] = [];
  for (const other of branches.toReversed())
    if (![open, ...variants].some((known) => isPartOf(other, known))) variants.push(other);
  return variants.map((other) => {
    const differsAtUs = inputsDifferAtUs(other.inputs, open.inputs);
    return { other, differsAtUs };
  });
}

function tellVariant(moments: readonly Moment[], differsAtUs: number): readonly Moment[] {
  const own = moments.filter(({ atUs, kind }) => atUs >= differsAtUs && kind !== 'start');
  const action = own.find(({ inputs }) => inputs !== undefined);
  const outcomes = ['loss', 'promotion', 'recovery', 'fail'].map((kind) =>
    own.find((one) => one.kind === kind && one.atUs >= (action?.atUs ?? 0)),
  );
  const outcome = outcomes.find((one) => one !== undefined) ?? own.at(-1);
  return own.filter((one) => one === action || one === outcome);
}

/** Returns the stops at the chosen moments, in order of time. */
function stopsAt(chosen: readonly Moment[], all: readonly Moment[], branch: number): Stop[] {
  return all
    .filter((one) => chosen.includes(one))
    .map((moment) => ({ branch, moment, offsetUs: 0 }));
}

function stepsOf(stops: readonly Stop[]): readonly Step[] {
  const hasCommands = stops.some(({ moment }) => moment.kind === 'command');
  return stops.map(({ branch, moment, offsetUs }) => ({
    text: SUGGESTED_TEXT,
    moment: { ...keyOfMoment(moment), ...(offsetUs > 0 && { offsetUs }) },
    ...(branch > 0 && { branch }),
    shows: suggestedView(moment, hasCommands),
  }));
}
