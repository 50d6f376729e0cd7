/** Moves the run from frame to frame, and takes a picture of the page at each of them. */
import { isQuestionOpen } from '../../../content/lessons/withheld.ts';
import type { VideoScene } from '../../../content/lessons/rendering/fitScenes.ts';
import {
  listFrames,
  MOTION_MS_MIN,
  motionMs,
  restMs,
  retimed,
} from '../../../content/lessons/rendering/videoTiming.ts';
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
  #scenesBegun = 0;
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
  readonly play = async (natural: readonly SlowSegment[]): Promise<void> => {
    const { video } = this.#job;
    const naturalMs = motionMs(natural);
    const shortestMs = Math.min(naturalMs, this.#shortestMotionMs());
    const segments = retimed(natural, this.#begin({ kind: 'motion', naturalMs, shortestMs }));
    const { nowUs } = valueOf(await this.#workspace.ask('run.attach', null));
    slowMotionStore.set(this.#workspace, { segments });
    if (video !== null)
      for (const { atUs, speed } of listFrames(nowUs, segments, video.frameMs)) {
        valueOf(await this.#workspace.ask('transport.seek', { atUs }));
        await this.#show(speed);
        await this.#shoot(video.frameMs);
      }
    await this.#workspace.ask('transport.seek', { atUs: segments.at(-1)?.untilUs ?? nowUs });
  };

  /** Shows the present step for long enough to read it. A card that is still moving first reaches its place. */
  async rest(): Promise<void> {
    const { video } = this.#job;
    const { state } = lessonStore.get(this.#workspace);
    slowMotionStore.set(this.#workspace, { segments: [IDLE_SEGMENT] });
    await this.#show(0);
    const texts = [...this.#root.querySelectorAll('[data-read]')].map((one) => one.textContent);
    const naturalMs = restMs(texts.join(' '), state !== null && isQuestionOpen(state));
    const endMs = this.#atMs + this.#begin({ kind: 'rest', naturalMs, shortestMs: naturalMs });
    if (video !== null && this.#atMs > 0)
      while (this.#animations.isAnyRunning() && this.#atMs + video.frameMs < endMs) {
        await this.#shoot(video.frameMs);
        await this.#show(0);
      }
    await settle(this.#workspace, () => this.#animations.finish());
    await this.#shoot(endMs - this.#atMs);
  }

  /** Reports a scene, and returns its duration in this video. */
  #begin(scene: VideoScene): number {
    this.#job.onScene?.(scene);
    return this.#job.video?.durationsMs[this.#scenesBegun++] ?? scene.naturalMs;
  }

  /** The playback into another branch has a caption of its own, which the viewer must be able to read. */
  #shortestMotionMs(): number {
    if (lessonStore.get(this.#workspace).state?.isOtherBranch !== true) return MOTION_MS_MIN;
    return restMs(currentWords()('momentCaption.otherBranch'), false);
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
      this.#job.shape,
    );
    this.#atMs += durationMs;
    await this.#job.onShot({ picture, durationMs });
  }
}
