/**
 * Plays a figure with the lesson player. Unlike a lesson, a figure continues by itself until a step has
 * a button or pauses, and it advances only while it is in view.
 */
import type { Lesson } from '../../../model/formats/lessons/Lesson.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import { firstStepOf, settingOf, staysPaused } from '../../../content/guide/figureSteps.ts';
import type { LessonHost } from '../../../content/lessons/LessonHost.ts';
import { LessonPlayer } from '../../../content/lessons/LessonPlayer.ts';
import { isAtEnd, type LessonState } from '../../../content/lessons/LessonState.ts';
import { readingSeconds } from '../../../content/lessons/reading.ts';
import type { SlowSegment } from '../../../content/lessons/slowSegments.ts';
import type { RunFacts } from '../../../model/protocol/claims/RunFacts.ts';
import { LESSON_SEED, lessonStore } from '../../store/lesson/lesson.ts';
import type { WorkerPort } from '../../store/link/WorkerLink.ts';
import type { RequestName, Requests } from '../../../model/protocol/messages.ts';
import { Workspace, type RunSession } from '../../store/session/session.ts';
import { hasStopped } from '../../store/run.ts';
import { newVisitId } from '../../store/visits.ts';
import { refreshSummary } from '../../store/refreshSummary.ts';
import { sectionsOf } from './sectionsOf.ts';
import { subscribeToSections } from '../../store/link/subscriptions.ts';
import { unwrapOrThrow } from '../../../model/formats/InputError.ts';
import { connectHost } from '../../store/session/connectHost.ts';

/** `asking` waits for the step's button, and `over` is the last step. */
export type FigureStatus = 'opening' | 'asking' | 'playing' | 'paused' | 'over' | 'failed';

export interface FigureState {
  readonly status: FigureStatus;
  /** The index of the setting's value. */
  readonly value: number;
  /** The step that is shown. While the figure starts again, it is still the earlier one. */
  readonly lesson: LessonState | null;
  /** The payload of a link to the moment at which the figure last stood still. */
  readonly link: string;
  /** The run that is shown. While the figure starts again, it is still the earlier one. */
  readonly session: RunSession;
}

/** The reader has read a step before pressing its button, so the next step follows quickly. */
const AFTER_BUTTON_S = 1.2;
/** The reading time of a lesson step is meant for a slow reader at the back of a room. */
const READING_SHARE = 0.6;

const SUPERSEDED = {
  ok: false,
  error: { code: 'superseded', text: 'The figure has started again.' },
} as const;

export class FigureRun {
  readonly figure: Lesson;
  readonly workspace = new Workspace({ isInteractive: false });
  state: FigureState;
  #player: LessonPlayer | null = null;

  #isInView = true;
  readonly #listeners = new Set<() => void>();
  readonly #isStepwise: () => boolean;

  /** @param isStepwise whether each step is a still picture that waits for the reader */
  constructor(figure: Lesson, port: WorkerPort, isStepwise: () => boolean) {
    this.figure = figure;
    this.#isStepwise = isStepwise;
    this.state = {
      status: 'opening',
      value: settingOf(figure)?.initial ?? 0,
      lesson: null,
      link: '',
      session: this.workspace.session,
    };
    void connectHost(this.workspace, port);
    subscribeToSections(this.workspace, sectionsOf(figure));
    this.workspace.subscribe((run) =>
      hasStopped(run) ? this.#set({ status: 'failed' }) : this.#notify(),
    );
  }

  /** Calls the listener when the figure or its run changes. Returns a function that unsubscribes. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Resolves once a condition holds. The condition is tested now and after each change. */
  until(holds: () => boolean): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    if (holds()) resolve();
    return promise.finally(this.subscribe(() => holds() && resolve()));
  }

  /** @throws InputError if the worker rejects the request or has stopped */
  async ask<K extends RequestName>(name: K, payload: Requests[K][0]): Promise<Requests[K][1]> {
    return unwrapOrThrow(await this.workspace.ask(name, payload));
  }

  /** The run's facts at the moment that the picture shows. */
  get facts(): RunFacts | null {
    const { lesson, status } = this.state;
    const { summary } = this.workspace.session.state;
    return lesson && summary && status !== 'opening' ? { ...lesson.facts, summary } : null;
  }

  /** Goes to the first step, with this value of the setting. */
  start(value = this.state.value): Promise<void> {
    const player: LessonPlayer = new LessonPlayer(this.#hostOf(() => this.#player === player));
    this.#player = player;
    this.#set({ status: 'opening', value });
    const moves = { predictions: {}, choices: { 0: value } };
    return this.#advance(player, () =>
      player.open(this.figure, firstStepOf(this.figure), LESSON_SEED, moves),
    );
  }

  /** Performs the step's action, pauses or continues. */
  press(): void {
    const player = this.#player;
    const { status } = this.state;
    const action = player?.step?.actions?.[0];
    if (status === 'playing') this.#set({ status: 'paused' });
    else if (status === 'paused') this.#set({ status: 'playing' });
    else if (status === 'asking' && player && action) {
      this.#set({ status: 'playing' });
      void this.#advance(player, () => player.act(action));
    }
  }

  setInView(isInView: boolean): void {
    this.#isInView = isInView;
    this.#notify();
  }

  /** Plays until the next button or the end. */
  async #advance(player: LessonPlayer, begin: () => Promise<void>): Promise<void> {
    try {
      await begin();
      while (await this.#canGoOn(player)) await player.next();
      const lesson = player.state;
      if (lesson?.phase !== 'told') throw new Error('The figure did not reach its next step.');
      await this.#rest(() => player === this.#player, {
        lesson,
        status: isAtEnd(lesson) ? 'over' : 'asking',
      });
    } catch {
      if (player === this.#player) this.#set({ status: 'failed' });
    }
  }

  /** Whether the figure has a next step without a button. At a step that pauses, it waits for the reader. */
  async #canGoOn(player: LessonPlayer): Promise<boolean> {
    const isCurrent = (): boolean => player === this.#player;
    const { state: lesson, step } = player;
    if (!isCurrent() || lesson?.phase !== 'told' || step?.actions || isAtEnd(lesson)) return false;
    if (!staysPaused(step)) return true;
    await this.#rest(isCurrent, { lesson, status: 'paused' });
    await this.until(() => !isCurrent() || this.state.status === 'playing');
    return isCurrent();
  }

  /** Applies a change of state once the picture and the link show the run's present moment. */
  async #rest(isCurrent: () => boolean, change: Partial<FigureState>): Promise<void> {
    const link = await this.ask('run.link', null);
    const { session } = this.workspace;
    await refreshSummary(session);
    if (isCurrent()) this.#set({ ...change, link, session });
  }

  #hostOf(isCurrent: () => boolean): LessonHost {
    return {
      ask: async (name, payload) => (isCurrent() ? this.workspace.ask(name, payload) : SUPERSEDED),
      opened: (run) => this.workspace.open(run, newVisitId()),
      play: (segments) => this.#play(segments, isCurrent),
      changed: (lesson) => {
        if (isCurrent() && this.state.status !== 'opening') this.#set({ lesson });
      },
    };
  }

  async #play(segments: readonly SlowSegment[], isCurrent: () => boolean): Promise<void> {
    const step = this.#player?.step;
    const endUs = segments.at(-1)?.untilUs ?? 0;
    const isRead = step?.actions !== undefined || staysPaused(step);
    const seconds = isRead ? AFTER_BUTTON_S : READING_SHARE * readingSeconds(step);
    const scale = seconds / segments.reduce((sum, one) => sum + one.seconds, 0);
    const canPlay = (): boolean => this.#isInView && this.state.status === 'playing';
    if (this.#isStepwise() && !isRead) await this.#rest(isCurrent, { status: 'paused' });
    for (let nowUs = -1; nowUs < endUs;) {
      await this.until(() => !isCurrent() || canPlay());
      if (!isCurrent()) return;
      if (this.#isStepwise()) {
        await this.ask('transport.seek', { atUs: endUs });
        return;
      }
      const left = segments.filter(({ untilUs }) => untilUs > nowUs);
      const legs = left.map(({ untilUs, seconds: own }) => ({ untilUs, seconds: own * scale }));
      await this.ask('transport.glide', { legs, stops: true });
      await this.until(
        () => !isCurrent() || !canPlay() || this.workspace.session.state.transport.nowUs >= endUs,
      );
      if (!isCurrent()) return;
      await this.ask('transport.pause', null);
      ({ nowUs } = await this.ask('run.attach', null));
    }
  }

  #set(change: Partial<FigureState>): void {
    this.state = { ...this.state, ...change };
    if (change.lesson)
      lessonStore.set(this.workspace, { stepParts: shownAt(this.figure, change.lesson.at) });
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
