/** Plays a figure with the lesson player. A figure continues by itself, but only while it is in view. */
import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { UNSURE } from '../../../model/formats/lessons/Moves.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import { timingOf } from '../../../content/guide/figureTiming.ts';
import { exampleAction } from '../../../content/lessons/moves.ts';
import type { LessonHost } from '../../../content/lessons/LessonHost.ts';
import { LessonPlayer } from '../../../content/lessons/LessonPlayer.ts';
import { isAtEnd, type LessonState } from '../../../content/lessons/LessonState.ts';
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

/** `over` is the last step. */
export type FigureStatus = 'opening' | 'playing' | 'paused' | 'over' | 'failed';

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

export interface FigurePace {
  /** Whether each step is a still picture that waits for the reader. */
  readonly isStepwise: () => boolean;
  readonly wait: (seconds: number) => Promise<void>;
}

export const STEPWISE: FigurePace = { isStepwise: () => true, wait: async () => {} };

const SUPERSEDED = {
  ok: false,
  error: { code: 'superseded', text: 'The figure has started again.' },
} as const;

export class FigureRun {
  readonly figure: Figure;
  readonly workspace = new Workspace({ isInteractive: false });
  state: FigureState;
  #player: LessonPlayer | null = null;

  #isInView = true;
  readonly #listeners = new Set<() => void>();
  readonly #pace: FigurePace;

  constructor(figure: Figure, port: WorkerPort, pace: FigurePace) {
    this.figure = figure;
    this.#pace = pace;
    this.state = {
      status: 'opening',
      value: figure.setting?.initial ?? 0,
      lesson: null,
      link: '',
      session: this.workspace.session,
    };
    void connectHost(this.workspace, port);
    subscribeToSections(this.workspace, sectionsOf(figure.lessons[0]));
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

  /** Goes to the first step with this value of the setting, and plays from there. */
  start(value = this.state.value): Promise<void> {
    return this.#open(value, this.figure.firstStep, this.#pace.isStepwise());
  }

  /** Goes to a step, and pauses there. */
  show(at: number): Promise<void> {
    return this.#open(this.state.value, at, true);
  }

  /** Repeats the simulation with another value. A reader who steps through the figure stays at the step. */
  choose(value: number): Promise<void> {
    const { lesson } = this.state;
    return lesson && this.#pace.isStepwise()
      ? this.#open(value, lesson.at, true)
      : this.start(value);
  }

  /** Pauses, continues, or plays the figure again. */
  press(): void {
    const { status } = this.state;
    this.#isInView = true;
    if (status === 'over') void this.start();
    else if (status === 'paused') this.#set({ status: 'playing' });
    else if (status === 'playing' && !this.#pace.isStepwise()) this.#set({ status: 'paused' });
  }

  setInView(isInView: boolean): void {
    this.#isInView = isInView;
    this.#notify();
  }

  /** Resolves when the step is shown. The playback goes on after that. */
  async #open(value: number, at: number, isPaused: boolean): Promise<void> {
    const isCurrent = (): boolean => player === this.#player;
    const player: LessonPlayer = new LessonPlayer(this.#hostOf(isCurrent));
    const { lessons } = this.figure;
    const fail = (): void => {
      if (isCurrent()) this.#set({ status: 'failed' });
    };
    this.#player = player;
    this.#set({ status: 'opening', value });
    await player
      .open(lessons[value] ?? lessons[0], at, LESSON_SEED)
      .then(() => this.#arrive(player, isPaused ? 'paused' : 'playing'))
      .then(() => void this.#playOn(player).catch(fail), fail);
  }

  async #playOn(player: LessonPlayer): Promise<void> {
    const isCurrent = (): boolean => player === this.#player;
    const canPlay = (): boolean => !isCurrent() || this.#canPlay();
    while (isCurrent() && this.state.status !== 'over') {
      const { step } = player;
      // A reader who continues a paused figure has read the step already.
      const isRead = this.state.status === 'paused';
      await this.until(canPlay);
      if (!isRead) await this.#pace.wait(timingOf(step).stillS);
      await this.until(canPlay);
      if (!isCurrent() || step === undefined) return;
      const action = exampleAction(step);
      if (step.prediction) await player.predict(UNSURE, false);
      await (action ? player.act(action) : player.next());
      await this.#arrive(player, this.#pace.isStepwise() ? 'paused' : null);
    }
  }

  #canPlay(): boolean {
    return this.#isInView && this.state.status === 'playing';
  }

  /** Shows the player's step once the picture and the link have the run's present moment. */
  async #arrive(player: LessonPlayer, status: FigureStatus | null): Promise<void> {
    const lesson = player.state;
    if (player !== this.#player) return;
    if (lesson?.phase !== 'told') throw new Error('The figure did not reach its next step.');
    const link = await this.ask('run.link', null);
    const { session } = this.workspace;
    await refreshSummary(session);
    if (player !== this.#player) return;
    const next = isAtEnd(lesson) ? 'over' : (status ?? this.state.status);
    this.#set({ lesson, link, session, status: next });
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
    const endUs = segments.at(-1)?.untilUs ?? 0;
    const { movingS } = timingOf(this.#player?.step);
    const scale = movingS / segments.reduce((sum, one) => sum + one.seconds, 0);
    for (let nowUs = -1; nowUs < endUs;) {
      await this.until(() => !isCurrent() || this.#canPlay());
      if (!isCurrent()) return;
      if (this.#pace.isStepwise()) {
        await this.ask('transport.seek', { atUs: endUs });
        return;
      }
      const left = segments.filter(({ untilUs }) => untilUs > nowUs);
      const legs = left.map(({ untilUs, seconds: own }) => ({ untilUs, seconds: own * scale }));
      await this.ask('transport.glide', { legs, stops: true });
      await this.until(
        () =>
          !isCurrent() || !this.#canPlay() || this.workspace.session.state.transport.nowUs >= endUs,
      );
      if (!isCurrent()) return;
      await this.ask('transport.pause', null);
      ({ nowUs } = await this.ask('run.attach', null));
    }
  }

  #set(change: Partial<FigureState>): void {
    this.state = { ...this.state, ...change };
    if (change.lesson)
      lessonStore.set(this.workspace, {
        stepParts: shownAt(change.lesson.lesson, change.lesson.at),
      });
    this.#notify();
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}
