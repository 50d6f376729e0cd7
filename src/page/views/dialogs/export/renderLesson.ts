/**
 * Renders a lesson in a hidden copy of the page, which has the size of a slide and a worker of its own.
 * The pictures therefore do not depend on the window, and the user's run and progress do not change.
 */
import type { VideoScene } from '../../../../content/lessons/rendering/fitScenes.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { settingsStore, type SettingsState } from '../../../store/settings.ts';
import { RENDERER_PARAMETER } from '../../../store/time/rendering.ts';
import type { Picture } from '../../../ui/picture/Picture.ts';
import { slideContentOf, type SlideShape } from '../../../ui/picture/slideOf.ts';
import type { T } from '../../shared/language/useT.ts';

export interface Shot {
  readonly picture: Picture;
  /** The time that the shot takes in a video. */
  readonly durationMs: number;
}

interface VideoTiming {
  readonly frameMs: number;
  /** The duration of each scene that the lesson's slides have reported. */
  readonly durationsMs: readonly number[];
}

export interface RenderJob {
  readonly lesson: Lesson;
  readonly seed: number;
  readonly shape: SlideShape;
  /** Null for slides, which leave out the playback between the steps. */
  readonly video: VideoTiming | null;
  readonly onScene?: (scene: VideoScene) => void;
  readonly onShot: (shot: Shot) => Promise<void> | void;
}

export type Render = (job: RenderJob, settings: SettingsState) => Promise<void>;

/** The renderer's page assigns this member to its iframe while it loads. */
export interface RendererFrame extends Element {
  render?: Render;
}

/** @throws the signal's reason if it is aborted, or an Error whose message names the cause */
export async function renderLesson(job: RenderJob, signal: AbortSignal, t: T): Promise<void> {
  signal.throwIfAborted();
  const frame: HTMLIFrameElement & RendererFrame = document.createElement('iframe');
  const address = new URL(location.href);
  address.hash = '';
  address.searchParams.set(RENDERER_PARAMETER, '');
  Object.assign(frame, slideContentOf(job.shape), { src: address.href, inert: true });
  // A browser gives no animation frames to an iframe that is not displayed.
  frame.style.cssText = 'position:fixed;top:0;left:0;z-index:-1;border:0;opacity:0';
  try {
    await new Promise<void>((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason as Error));
      frame.addEventListener('load', () => {
        if (frame.render === undefined) reject(new Error(t('export.noRenderer')));
        else frame.render(job, settingsStore.getState()).then(resolve, reject);
      });
      document.body.append(frame);
    });
  } finally {
    frame.remove();
  }
}
