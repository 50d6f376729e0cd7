/**
 * Drives a lesson. The run is paused at the moment that a step describes. When the learner continues,
 * it plays up to the event that the next step waits for, and that step appears. The player is
 * independent of the page: `LessonHost` supplies the run and the display.
 */
import type { LocalizedText } from '../../model/protocol/LocalizedText.ts';
import { realTimeSegment, planSlowSegments, shortened } from './slowSegments.ts';
import type { LessonAction, Lesson, Step } from '../../model/formats/lessons/Lesson.ts';
import { NO_MOVES } from '../../model/formats/lessons/Moves.ts';
import {
  canRepeat,
  failedOverSince,
  isAsked,
  meetsGoal,
  offersChoice,
  nextStepIndex,
  type LessonState,
} from './LessonState.ts';
import { findMessageStop } from './findMessageStop.ts';
import { keptProgress } from './keptProgress.ts';
import { LessonRun, type SuspendedLesson } from './LessonRun.ts';
import type { LessonHost } from './LessonHost.ts';
import { OWN_WAY } from './moves.ts';
import { endOf, segmentsTo, lookFor, REPEAT_S, type WayAhead } from './nextStep.ts';
import { passStep } from './passStep.ts';
import { openAtStep, reachStep, type Journey, type StepPlayback } from './reachStep.ts';
import { secondRoundOf } from './secondRound.ts';
import { canSkipStep, reachSkippedStep } from './skippedSteps.ts';
import { evaluated, isOpening, redoneSteps, stepAfter, UNTOUCHED } from './stepStates.ts';
import { isOnOtherBranch } from './stepTarget.ts';

const TRIES_MAX = 3;

export class LessonPlayer {
  state: LessonState | null = null;
  readonly host: LessonHost;
  private readonly world: LessonRun;
  /** The lesson state and run position of each step shown so far, used to go back to a step. */
  places: SuspendedLesson['places'][number][] = [];
  /** Whether `open` may leave out earlier steps, which then have no entry in `places`. */
  skipsSteps = false;
  /** The time at which the current playback ends. */
  private playsUntilUs: number | null = null;
  /** A request counter, used to discard the results of superseded requests. */
  private lastRequestId = 0;
  /** A second lesson player, which runs ahead in the background with another seed. */
  private backgroundPlayer: LessonPlayer | null = null;

  constructor(host: LessonHost) {
    this.host = host;
    this.world = new LessonRun(host);
  }

  /** @param at index of the first step to show; earlier steps repeat `moves`, or else are solved */
  async open(lesson: Lesson, at: number, seed: number, moves = NO_MOVES): Promise<void> {
    this.backgroundPlayer?.close();
    this.places = [];
    const opening = { seed, script: lesson.script ?? [], changes: {} };
    const arrival = await openAtStep(this.journeyIn(lesson), lesson.steps[0], opening);
    if (arrival === null) return;
    await this.showStep({ ...UNTOUCHED, lesson, seed, ...arrival }, at === 0);
    const last = Math.min(at, lesson.steps.length - 1);
    for (let step = 1; step <= last && this.state?.at === step - 1; step++)
      if (this.skipsSteps && step < last && canSkipStep(lesson, step, moves))
        this.state = { ...this.state, at: step };
      else await passStep(this, step === last, moves);
  }

  /**
   * Closes the lesson and discards any pending results.
   *
   * @returns the state for `resume`, or null if no step has been shown yet
   */
  close(): SuspendedLesson | null {
    const { state, places } = this;
    this.cancelPendingStep();
    this.state = null;
    return state && { state, places };
  }

  /**
   * Returns to the step at which the lesson was closed, and restores the simulation state of that
   * step.
   */
  async resume({ state, places }: SuspendedLesson): Promise<void> {
    this.places = [...places];
    this.state = state;
    await this.goTo(state.at);
  }

  /** Cancels the pending lesson step, because the run has diverged from the lesson. */
  cancelPendingStep(): void {
    this.backgroundPlayer?.close();
    this.lastRequestId++;
    this.playsUntilUs = null;
  }

  /** Marks the next step as not reached after an error, so that Continue returns to the current step. */
  giveUp(): void {
    this.cancelPendingStep();
    if (this.state !== null) this.set({ ...this.state, phase: 'missed' });
  }

  get step(): Step | undefined {
    return this.state?.lesson.steps[this.state.at];
  }

  /**
   * Skips the current playback or advances to the next step. Does nothing while the learner must
   * answer or act.
   */
  async next(): Promise<void> {
    const { state, playsUntilUs } = this;
    if (state === null || isAsked(state)) return;
    if (state.phase === 'moving' && playsUntilUs !== null)
      await this.host.ask('transport.seek', { atUs: playsUntilUs });
    else if (state.phase === 'missed' || (state.first !== null && state.phase === 'told'))
      await this.goTo(state.at);
    else if (state.phase === 'told') await this.goOn();
  }

  /** Rewinds to an earlier step. Later actions are kept as a branch of the run's history. */
  async goTo(at: number): Promise<void> {
    const { state, places } = this;
    if (state === null || (places[at] === undefined && at >= state.at)) return;
    this.cancelPendingStep();
    const journey = this.journeyIn(state.lesson);
    if (state.first !== null) this.world.forget();
    const previous = places[at] ?? (await reachSkippedStep(journey, state, at));
    const isThere = previous && journey.isWanted() && (await this.world.goTo(previous.place));
    if (!journey.isWanted()) return;
    if (!isThere) return this.giveUp();
    const kept = keptProgress(state, at);
    // A second round keeps the later steps, so that the learner can return to the lesson's task.
    if (kept.round === null) this.places.length = at;
    await this.showStep({ ...previous.state, ...kept }, true);
  }

  /** Withdraws the answer to the current step's question, which is then asked again. */
  withdrawAnswer(): void {
    if (this.state === null) return;
    const { [this.state.at]: _withdrawn, ...predictions } = this.state.predictions;
    this.set({ ...this.state, predictions });
  }

  /** Repeats the prediction questions that the learner answered incorrectly. */
  async askAgain(): Promise<void> {
    const state = this.state && secondRoundOf(this.state);
    const first = state?.round?.[0];
    if (first === undefined) return;
    this.state = state;
    await this.goTo(first);
  }

  /** Replays the last failover at real speed, from the fault until the failover ends. */
  async replay(): Promise<void> {
    const { state } = this;
    const fromUs = state && failedOverSince(state);
    const place = this.places[state?.at ?? -1]?.place;
    if (state === null || fromUs === null || place === undefined) return;
    const requestId = ++this.lastRequestId;
    await this.host.ask('transport.seek', { atUs: fromUs });
    this.world.nowUs = place.atUs;
    this.playsUntilUs = place.atUs;
    this.set({ ...state, phase: 'moving' });
    await this.host.play([realTimeSegment(fromUs, place.atUs)]);
    if (requestId !== this.lastRequestId) return;
    this.set({ ...state, phase: 'told' });
    await this.showMessage(state);
  }

  /**
   * Reruns the lesson with another seed, repeating the learner's actions up to the current step,
   * and shows the result. Continuing then returns to the lesson's original run.
   *
   * @param seed defaults to the next seed
   */
  async repeat(seed?: number): Promise<void> {
    const { state } = this;
    if (state === null || !canRepeat(state)) return;
    const requestId = ++this.lastRequestId;
    const first = state.first ?? state.facts;
    this.playsUntilUs = null;
    this.set({ ...state, first, phase: 'moving' });
    const backgroundPlayer = new LessonPlayer({ ...this.host, changed: () => {} });
    this.backgroundPlayer = backgroundPlayer;
    const fromUs = await backgroundPlayer.redo(
      this.places,
      state,
      seed ?? state.seed + state.others.length + 1,
    );
    const end = backgroundPlayer.state;
    if (requestId !== this.lastRequestId || end === null) return;
    if (end.at < state.at) return this.set({ ...state, first, phase: 'missed' });
    const { facts, isElse, moment = null } = end;
    const untilUs = backgroundPlayer.world.nowUs;
    await backgroundPlayer.world.goTo({ ...backgroundPlayer.world.place, atUs: fromUs });
    if (requestId !== this.lastRequestId) return;
    this.playsUntilUs = untilUs;
    const { latencyUs } = facts.setup.network;
    const beats = planSlowSegments({ fromUs, untilUs, events: facts.events, latencyUs }, REPEAT_S);
    await this.host.play(shortened(beats, REPEAT_S));
    if (requestId !== this.lastRequestId) return;
    const others = [...state.others, facts];
    this.set({ ...state, first, facts, isElse, moment, others, phase: 'told' });
  }

  /**
   * Repeats, with a different seed, the learner's actions that another `LessonPlayer` recorded.
   * Nothing is displayed.
   * @returns the simulated time of the prediction question that the last step answers
   */
  async redo(
    places: SuspendedLesson['places'],
    { lesson, at, actions }: LessonState,
    seed: number,
  ): Promise<number> {
    const { from, asked, isReopened } = redoneSteps({ lesson, at, actions });
    const script = lesson.steps[from]?.again ?? lesson.script ?? [];
    const changes = places[from]?.place.changes ?? {};
    const opening = { seed, script, changes };
    const arrival = await openAtStep(this.journeyIn(lesson), lesson.steps[from], opening);
    if (arrival === null) return 0;
    const openedUs = this.world.nowUs;
    await this.showStep({ ...UNTOUCHED, lesson, seed, ...arrival, at: from, actions }, false);
    for (let step = from; step < at; step++) await passStep(this, false);
    return isReopened ? openedUs : (this.places[asked]?.place.atUs ?? openedUs);
  }

  /**
   * Records the answer to the step's prediction question.
   *
   * @param option the chosen option, or -1 if a class answered by a show of hands
   * @param leaves false to stay paused for discussion
   */
  async predict(option: number, leaves = true): Promise<void> {
    const { state } = this;
    if (state === null) return;
    const answered = { ...state, predictions: { ...state.predictions, [state.at]: option } };
    this.set(answered);
    if (leaves && !isAsked(answered)) await this.goOn();
  }

  /**
   * Continues the lesson after the learner performed the step's action with a shortcut, a menu or a
   * console instead of the lesson's own button.
   */
  async actDone(action: LessonAction): Promise<void> {
    const { state } = this;
    if (isOpening(action) || state === null) return this.act(action);
    this.state = { ...state, actions: { ...state.actions, [state.at]: action } };
    this.note(action.text);
    await this.goOn();
  }

  /** Performs one of the step's actions and continues. A skipped step counts as no attempt. */
  async act(action: LessonAction, isSkipped = false, isShown = true): Promise<void> {
    if (this.state === null) return;
    const { at, actions } = this.state;
    const state = { ...this.state, actions: { ...actions, [at]: action } };
    this.state = state;
    if (isOpening(action)) {
      const script = action.script ?? this.step?.again ?? state.lesson.script ?? [];
      await this.world.open(state.lesson, state.seed, script, action.world);
    } else await this.world.comeBack();
    for (const line of action.commands ?? []) await this.world.give(line);
    if (!isSkipped) this.note(action.text);
    await this.goOn(!isSkipped, isShown);
  }

  /**
   * Advances to the next step, provided that the event that it waits for still occurs.
   *
   * @param plays whether to show the playback up to the next step
   * @param isShown false if the next step is only passed on the way to a later one
   */
  async goOn(plays = true, isShown = true): Promise<void> {
    const { state } = this;
    const next = state?.lesson.steps[nextStepIndex(state)];
    if (state === null || next === undefined) return;
    const requestId = ++this.lastRequestId;
    let previous = state.facts;
    const { again: script, world: changes } = next;
    const isLocated = script !== undefined || next.moment !== undefined;
    if (isLocated || isOnOtherBranch(next, this.world.place)) {
      const journey = this.journeyIn(state.lesson);
      const arrival = await (script === undefined
        ? reachStep(journey, next, plays ? this.playbackFrom(state) : null)
        : openAtStep(journey, next, { seed: state.seed, script, changes }));
      if (requestId !== this.lastRequestId) return;
      if (arrival === null) return this.giveUp();
      const isElse = next.moment !== undefined && arrival.moment === null;
      if (isLocated || (next.waits ?? next.waitsS) === undefined)
        return this.showStep(stepAfter(state, arrival, isElse), isShown);
      previous = arrival.facts;
    }
    await this.world.comeBack();
    const ahead = await lookFor(this.host, next, plays ? this.world.nowUs : null);
    if (requestId !== this.lastRequestId) return;
    if (ahead === null) return this.set({ ...state, phase: 'missed' });
    await this.travel(ahead, plays);
    if (requestId !== this.lastRequestId || this.state === null) return;
    const facts = this.world.factsOf(ahead, previous);
    const isElse = next.waits !== undefined && ahead.foundUs.length === 0;
    // If the way ended at the step's message, the run is already where it stays.
    const reached = stepAfter(this.state, { facts, moment: null }, isElse);
    await this.showStep(reached, isShown && ahead.stop === undefined);
  }

  /**
   * Handles a command typed for the step's task. If the command completes the task, the lesson
   * continues. Otherwise the run advances until the reply arrives.
   *
   * @param onDone called when the command has completed the task, before the lesson continues
   */
  async tryTyped(onDone?: () => void): Promise<void> {
    const { step, lastRequestId } = this;
    const isReached = await this.isTaskDone();
    const action = step?.actions?.[0];
    if (!isReached || lastRequestId !== this.lastRequestId || action === undefined) return;
    onDone?.();
    await this.actDone(action);
  }

  /** Continues the lesson after an action that the current step did not offer. */
  async goOwnWay(): Promise<void> {
    this.note(OWN_WAY);
    await this.goOn();
  }

  /** Whether the lesson's goal condition is currently met. */
  holds(): boolean {
    return this.state !== null && meetsGoal(this.state);
  }

  isTaskDone(): Promise<boolean> {
    const { state } = this;
    return this.world.isReachedByLine(state?.lesson.steps[nextStepIndex(state)]?.waits);
  }

  /** Records the learner's action as an attempt, if the step offers a choice of actions. */
  note(text: LocalizedText): void {
    if (this.state === null || !offersChoice(this.step)) return;
    const tries = [...this.state.tries, { text, isSolved: null }].slice(-TRIES_MAX);
    this.set({ ...this.state, tries });
  }

  /** Shows a step at the run's current position or, with `seeksMessage`, at the step's message. */
  private async showStep(state: LessonState, seeksMessage: boolean): Promise<void> {
    this.places[state.at] = { state, place: this.world.place };
    this.playsUntilUs = null;
    this.set(evaluated(state));
    if (seeksMessage) await this.showMessage(state);
  }

  private async showMessage({ lesson, at, facts }: LessonState): Promise<void> {
    const { host, lastRequestId, world } = this;
    const previousUs = this.places[at - 1]?.place.atUs ?? world.nowUs;
    const stop = await findMessageStop(host, lesson.steps[at], previousUs, facts.summary);
    if (stop && lastRequestId === this.lastRequestId)
      await host.ask('transport.seek', { atUs: stop.atUs });
  }

  private async travel(ahead: WayAhead, plays: boolean): Promise<void> {
    const { state, lastRequestId } = this;
    const fromUs = this.world.nowUs;
    this.world.nowUs = ahead.nowUs;
    this.playsUntilUs = endOf(ahead);
    if (state === null || endOf(ahead) === fromUs) return;
    if (plays) {
      this.set({ ...state, phase: 'moving' });
      await this.host.play(segmentsTo(ahead, fromUs, state));
    }
    // The playback ends elsewhere if the learner has moved along the timeline meanwhile.
    if (lastRequestId === this.lastRequestId)
      await this.host.ask('transport.seek', { atUs: endOf(ahead) });
  }

  private journeyIn(lesson: Lesson): Journey {
    const { host, world, lastRequestId } = this;
    return { host, world, lesson, isWanted: () => lastRequestId === this.lastRequestId };
  }

  private playbackFrom(state: LessonState): StepPlayback {
    return {
      onLeave: (isOtherBranch) => this.set({ ...state, phase: 'moving', isOtherBranch }),
      onPlay: (untilUs) => (this.playsUntilUs = untilUs),
    };
  }

  private set(state: LessonState): void {
    this.state = state;
    this.host.changed(state);
  }
}
