/** Moves the run from frame to frame, and takes a picture of the page at each of them. */
import { isQuestionOpen } from '../../../content/lessons/withheld.ts';
import { listFrames, motionMs, restMs } from '../../../content/lessons/rendering/videoTiming.ts';
import { IDLE_SEGMENT, type SlowSegment } from '../../../content/lessons/slowSegments.ts';
import { valueOf } from '../../../content/lessons/proposal/locateSteps.ts';
import { lessonStore } from '../../store/lesson/lesson.ts';
import { pageClockStore } from '../../store/time/rendering.ts';
import { slowMotionStore } from '../../store/time/slowMotion.ts';
import { slideOf } from '../../ui/picture/slideOf.ts';
import type { RenderJob } from '../../views/dialogs/export/renderLesson.ts';
import { describeSimulation } from '../../views/shared/chart/describeSimulation.ts';
import { currentWords } from '../../views/shared/language/useT.ts';
import { Animations } from './Animations.ts';
import { settle } from './settle.ts';
import type { Workspace } from '../../store/session/session.ts';

export class LessonCamera {
  readonly #workspace: Workspace;
  readonly #root: HTMLElement;
  readonly #job: RenderJob;
  readonly #fonts: string;
  readonly #animations = new Animations();
  #atMs = 0;
  /** The time of the playback that slides leave out, since the previous slide. */
  #skippedMs = 0;
  #failure: { readonly error: unknown } | null = null;

  constructor(workspace: Workspace, root: HTMLElement, job: RenderJob, fonts: string) {
    this.#workspace = workspace;
    this.#root = root;
    this.#job = job;
    this.#fonts = fonts;
  }

  /** Makes the next shot throw, because the page no longer shows the lesson. */
  fail(error: unknown): void {
    this.#failure = { error };
  }

  /** Shows the way to the next step. */
  readonly play = async (segments: readonly SlowSegment[]): Promise<void> => {
    const { frameMs } = this.#job;
    const { nowUs } = valueOf(await this.#workspace.ask('run.attach', null));
    slowMotionStore.set(this.#workspace, { segments });
    if (frameMs === null) this.#skippedMs += motionMs(segments);
    else
      for (const { atUs, speed } of listFrames(nowUs, segments, frameMs)) {
        valueOf(await this.#workspace.ask('transport.seek', { atUs }));
        await this.#show(speed);
        await this.#shoot(frameMs);
      }
    await this.#workspace.ask('transport.seek', { atUs: segments.at(-1)?.untilUs ?? nowUs });
  };

  /** Shows the present step for long enough to read it. A card that is still moving first reaches its place. */
  async rest(): Promise<void> {
    const { frameMs } = this.#job;
    const { state } = lessonStore.get(this.#workspace);
    slowMotionStore.set(this.#workspace, { segments: [IDLE_SEGMENT] });
    await this.#show(0);
    const texts = [...this.#root.querySelectorAll('[data-read]')].map((one) => one.textContent);
    const endMs = this.#atMs + restMs(texts.join(' '), state !== null && isQuestionOpen(state));
    if (frameMs !== null && this.#atMs > 0)
      while (this.#animations.isAnyRunning() && this.#atMs + frameMs < endMs) {
        await this.#shoot(frameMs);
        await this.#show(0);
      }
    await settle(this.#workspace, () => this.#animations.finish());
    await this.#shoot(endMs - this.#atMs + this.#skippedMs);
    this.#skippedMs = 0;
  }

  async #show(speed: number): Promise<void> {
    const atMs = this.#atMs;
    await settle(
      this.#workspace,
      () => this.#animations.holdAt(atMs),
      () => pageClockStore.set(this.#workspace, { videoMs: atMs, speed }),
    );
  }

  async #shoot(durationMs: number): Promise<void> {
    if (this.#failure !== null) throw this.#failure.error;
    const picture = slideOf(
      this.#root,
      describeSimulation(this.#workspace.session, currentWords()),
      this.#fonts,
    );
    this.#atMs += durationMs;
    await this.#job.onShot({ picture, durationMs });
  }
}
