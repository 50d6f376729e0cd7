/**
 * Plays lessons on the page: the player's host is the page's run, its eyes are the Stage. A lesson has the run for itself
 * until it is left, or until another run takes its place; what it still wants after that, nobody does.
 */
import type { Beat } from '../../lessons/beats.ts';
import { lessonAfter, LESSONS } from '../../lessons/courses.ts';
import { doneByHand } from '../../lessons/doneByHand.ts';
import type { Act, Lesson } from '../../formats/lessons/Lesson.ts';
import type { LessonHost } from '../../lessons/LessonHost.ts';
import { LessonPlayer } from '../../lessons/LessonPlayer.ts';
import {
  canRepeat,
  hasFailed,
  isAsked,
  isAtEnd,
  needsBet,
  puzzleOf,
  type LessonState,
} from '../../lessons/LessonState.ts';
import { numberOfStep, placeOfStep } from '../../lessons/stepNumbers.ts';
import type { RunOpened, RequestError } from '../../protocol/messages.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import { becomeOpened } from '../actions.ts';
import { appendEntry } from '../console/consoleLog.ts';
import { layoutStore } from '../layout.ts';
import { LESSON_SEED, lessonStore } from './lesson.ts';
import type { LessonAddress } from './lessonAddress.ts';
import { markBegun, markDone } from './lessonsDone.ts';
import { playOtherRuns } from './otherRuns.ts';
import { askHost } from '../link/link.ts';
import { notify } from '../notices.ts';
import { runStore } from '../run.ts';
import { selectNode, selectionStore } from '../selection.ts';
import { endShow, showBeats, turnStill } from '../time/showBeats.ts';
import { isReplaying, slowMotionStore } from '../time/slowMotion.ts';
import { workingStore } from './working.ts';

/** From opening a lesson until it is left. */
interface Visit {
  readonly player: LessonPlayer;
  /** Steps before this one are passed without being told. */
  toldFrom: number;
  isOver: boolean;
  /** Orders that are being carried out. */
  acting: number;
  /** A step stands on the wall, or none ever will. */
  onTold: (isTold: boolean) => void;
}

let visit: Visit | null = null;
/** The run that is being opened is the lesson's own. */
let isOpening = false;

const LEFT: RequestError = { code: 'lessonLeft', text: 'The lesson was left.' };

function hostOf(isOver: () => boolean, changed: LessonHost['changed']): LessonHost {
  return {
    ask: async (name, payload) => {
      if (isOver()) return { ok: false, error: LEFT };
      if (name === 'input.give') showTyped(payload as WorldInput);
      const answer = await askHost(name, payload);
      if (name === 'run.open' && !answer.ok && answer.error.code !== 'crashed')
        notify('lessonBad', 'bad', { why: answer.error.text });
      return answer;
    },
    opened: takeRun,
    play: async (beats) => {
      if (!isOver()) await showBeats(beats);
    },
    changed: (state) => {
      if (!isOver()) changed(state);
    },
  };
}

function takeRun(run: RunOpened): void {
  isOpening = true;
  becomeOpened(run);
  isOpening = false;
  // Nobody is pointed at: all nodes are equal until something happens to one.
  selectNode(null);
}

/** A command that the lesson gives stands in the console as if somebody had typed it. */
function showTyped(input: WorldInput): void {
  if (input.type !== 'console.command') return;
  const card = runStore.getState().summary?.nodes[input.node];
  appendEntry('prompt', input.argv.join(' '), card && `${card.ip}:${card.port}> `);
}

/** A seed for someone who gets a run of their own. */
function drawSeed(): number {
  return (crypto.getRandomValues(new Uint32Array(1))[0] ?? 1) % 10_000;
}

export function hasLesson(name: string): boolean {
  return LESSONS.some((one) => one.name === name);
}

/** @returns whether it stands on the wall: there is such a lesson, and nothing else was opened meanwhile */
export async function openAddress({ name, step, seed }: LessonAddress): Promise<boolean> {
  const lesson = LESSONS.find((one) => one.name === name);
  if (lesson === undefined) return false;
  const { left } = lessonStore.getState();
  const isLeft =
    left?.state.lesson.name === name && numberOfStep(left.state.lesson, left.state.at) === step;
  if (isLeft && seed !== 'each' && left.state.seed === (seed ?? LESSON_SEED))
    return returnToLesson();
  const at = placeOfStep(lesson, step);
  return playLesson(lesson, at, seed === 'each' ? drawSeed() : (seed ?? LESSON_SEED));
}

/** The same. */
export async function openLesson(name: string): Promise<boolean> {
  const lesson = LESSONS.find((one) => one.name === name);
  return lesson !== undefined && playLesson(lesson);
}

export function playLesson(lesson: Lesson, at = 0, seed = LESSON_SEED): Promise<boolean> {
  const toldFrom = Math.min(at, lesson.steps.length - 1);
  const coming = { lesson, at: toldFrom };
  return begin(coming, toldFrom, (player) => player.open(lesson, at, seed));
}

/** To the step at which it was left, with all that was said and done there. */
export async function returnToLesson(): Promise<boolean> {
  const { left } = lessonStore.getState();
  return left !== null && begin(left.state, 0, (player) => player.resume(left));
}

function begin(
  { lesson, at }: Pick<LessonState, 'lesson' | 'at'>,
  toldFrom: number,
  work: (player: LessonPlayer) => Promise<void>,
): Promise<boolean> {
  end();
  return new Promise((resolve) => {
    const host = hostOf(
      () => mine.isOver,
      (state) => show(mine, state),
    );
    const player = new LessonPlayer(host);
    const mine: Visit = { player, toldFrom, isOver: false, acting: 0, onTold: resolve };
    visit = mine;
    lessonStore.setState({ isComing: true, coming: { lesson, at } });
    void busy(work).then(() => {
      if (visit !== mine || !lessonStore.getState().isComing) return;
      // On the way to the step that was wanted something did not come, or there is no such world.
      mine.toldFrom = 0;
      if (player.state === null) close();
      else show(mine, player.state);
    });
  });
}

/** The open lesson's pending steps do not happen any more. */
function end(): ReturnType<LessonPlayer['close']> {
  if (visit === null) return null;
  const { player, onTold } = visit;
  visit.isOver = true;
  visit = null;
  endShow();
  onTold(false);
  return player.close();
}

/** The page is free. */
function close(): void {
  const left = end() ?? lessonStore.getState().left;
  const closed = {
    state: null,
    isComing: false,
    coming: null,
    deeds: [],
    own: null,
    isDark: false,
  };
  lessonStore.setState({ ...closed, left });
  slowMotionStore.setState({ beats: [], stills: [] });
}

/** The world stays as it is, and is everybody's again: nothing happens in it but what somebody does. */
export function leaveLesson(): void {
  close();
  void askHost('run.free', null);
  void askHost('transport.glide', { legs: [], stops: true });
}

/** A lesson stands over its own world only. */
runStore.subscribe(({ generation }, former) => {
  if (generation !== former.generation && !isOpening && visit !== null) close();
});

/** Handles a clicker: ends what plays, goes on, or does what is asked. */
export async function goOn(): Promise<void> {
  const { state, own, isComing } = lessonStore.getState();
  if (state === null || isComing || turnStill()) return;
  if (own === 'aside') return goToStep(state.at);
  // Whoever presses twice means the same thing.
  if (isActing() && state.phase !== 'moving') return;
  if (isAtEnd(state) && !isAsked(state)) return endLesson(state);
  // In a room hands rise now: the question stays until the next press.
  if (needsBet(state))
    return busy((player) => player.bet(-1, !layoutStore.getState().isPresenting));
  if (!isAsked(state)) return busy((player) => player.next());
  if (own === 'try') return busy((player) => player.goOwnWay());
  const acts = state.lesson.steps[state.at]?.acts ?? [];
  const act = acts.find(({ solves }) => solves) ?? acts[0];
  if (act !== undefined) await doAct(act);
}

/** To the lesson that follows, or back to the puzzle that was not solved. */
async function endLesson(state: LessonState): Promise<void> {
  if (hasFailed(state)) return goToStep(puzzleOf(state.lesson));
  const next = lessonAfter(state.lesson.name);
  if (next !== null) await openLesson(next.lesson.name);
}

/** From a run of another seed, or from something else, to the lesson's own; else to the step before. */
export async function goBack(): Promise<void> {
  const { state, own } = lessonStore.getState();
  if (state === null) return;
  const isAway = state.first !== null || own !== null;
  await goToStep(isAway ? state.at : state.at - 1);
}

/** Is it always so? One run with another seed is shown, and twenty are played beside it. */
export async function repeatStep(seed?: number): Promise<void> {
  const { state = null, places = [] } = visit?.player ?? {};
  if (state !== null && canRepeat(state)) void playOtherRuns({ state, places: [...places] });
  endShow();
  await busy((player) => player.repeat(seed));
}

/** The failover that has just ended, once more and without slow motion. */
export async function replayFailover(): Promise<void> {
  endShow();
  await busy((player) => player.replay());
}

/** Asks once more the bets that were missed. */
export async function askMissed(): Promise<void> {
  await busy((player) => player.askAgain());
}

export async function goToStep(at: number): Promise<void> {
  endShow();
  // A node that somebody has pointed at in between is no part of the lesson.
  if (lessonStore.getState().own !== null) selectNode(null);
  await busy((player) => player.goTo(at));
}

export async function chooseOption(option: number): Promise<void> {
  if (!isActing()) await busy((player) => player.bet(option));
}

export async function doAct(act: Act): Promise<void> {
  if (isActing()) return;
  const { own, state } = lessonStore.getState();
  await busy(async (player) => {
    // A choice is made in the world that it was offered in.
    if (own !== null && state !== null) await player.goTo(state.at);
    await player.act(act);
  });
}

function isActing(): boolean {
  return visit !== null && visit.acting > 0;
}

/** An order that fails is over like any other: going on then leads back to the step. */
async function busy(work: (player: LessonPlayer) => Promise<void>): Promise<void> {
  const mine = visit;
  if (mine === null) return;
  mine.acting++;
  workingStore.setState({ isWorking: true });
  try {
    await work(mine.player);
  } catch (thrown) {
    const text = thrown instanceof Error ? thrown.message : String(thrown);
    notify('problem', 'bad', { text }, text);
    mine.player.giveUp();
  } finally {
    mine.acting--;
    workingStore.setState({ isWorking: isActing() });
  }
}

function show(mine: Visit, state: LessonState): void {
  if (state.at < mine.toldFrom) return;
  // A panel beside the nodes shows one of them.
  const { look } = state.lesson.steps[state.at] ?? {};
  const hasPanel = look !== undefined && look !== 'timeout';
  if (hasPanel && selectionStore.getState().node === null) selectNode(0);
  const isSameStep = lessonStore.getState().state?.at === state.at;
  // A viewer who has just seen it at real speed can still compare how long each phase was.
  const isMeasured = isSameStep && isReplaying(slowMotionStore.getState());
  const isBrought = !LESSONS.includes(state.lesson);
  lessonStore.setState({ state, isBrought, deeds: [], own: null, isComing: false });
  mine.onTold(true);
  if (state.phase === 'told' && !isMeasured)
    slowMotionStore.setState({ beats: [STANDING], stills: [] });
  if (isAtEnd(state) && !hasFailed(state)) markDone(state.lesson.name);
  else if (!isBrought) markBegun(state.lesson.name, numberOfStep(state.lesson, state.at));
}

/** While somebody reads nothing is pointed out on the Stage. */
const STANDING: Beat = { name: 'pass', untilUs: 0, seconds: 0 };

lessonStore.subscribe(({ deeds, state, own }, former) => {
  if (deeds.length <= former.deeds.length || state === null || own === 'aside') return;
  const acts = isAsked(state) ? (state.lesson.steps[state.at]?.acts ?? []) : [];
  const isTyped = deeds.every(({ type }) => type === 'console.command');
  if (acts.length > 0 && isTyped && state.lesson.steps[state.at]?.task !== undefined)
    return void (isActing() || busy((player) => player.tryTyped()));
  const done = doneByHand(acts, deeds, state.facts.setup, state.facts.summary.nodes);
  if (done !== null && done !== 'begun') void busy((player) => player.actDone(done));
  else if (done === 'begun' || acts.length > 1) lessonStore.setState({ own: 'try' });
  else goAside();
});

/** Somebody asks "what if …?": the run answers, without what the lesson had in store, and the lesson waits. */
function goAside(): void {
  visit?.player.stray();
  endShow();
  lessonStore.setState({ own: 'aside' });
  slowMotionStore.setState({ beats: [], stills: [] });
  void askHost('run.free', null);
  void askHost('transport.glide', { legs: [], stops: false });
}
