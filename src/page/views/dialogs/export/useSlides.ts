import { useEffect, useState } from 'react';
import type { VideoScene } from '../../../../content/lessons/rendering/fitScenes.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import type { SlideShape } from '../../../ui/picture/slideOf.ts';
import { currentWords } from '../../shared/language/useT.ts';
import { renderLesson, type Shot } from './renderLesson.ts';

export interface Slides {
  readonly shots: readonly Shot[];
  /** The scenes of the lesson's video. */
  readonly scenes: readonly VideoScene[];
  readonly isDone: boolean;
  readonly error: string | null;
}

interface Rendered {
  readonly lesson: Lesson;
  readonly shape: SlideShape;
  readonly slides: Slides;
}

const NONE: Slides = { shots: [], scenes: [], isDone: false, error: null };

/** Renders a lesson's slides, and returns those that are ready. */
export function useSlides(lesson: Lesson | null, seed: number, shape: SlideShape): Slides {
  const [made, setMade] = useState<Rendered>();
  useEffect(() => {
    if (lesson === null) return;
    const stop = new AbortController();
    let slides = NONE;
    const report = (change: Partial<Slides>): void => {
      slides = { ...slides, ...change };
      if (!stop.signal.aborted) setMade({ lesson, shape, slides });
    };
    const onShot = (shot: Shot): void => report({ shots: [...slides.shots, shot] });
    const onScene = (scene: VideoScene): void => report({ scenes: [...slides.scenes, scene] });
    const job = { lesson, seed, shape, video: null, onShot, onScene };
    renderLesson(job, stop.signal, currentWords()).then(
      () => report({ isDone: true }),
      (error: Error) => report({ error: error.message }),
    );
    return () => stop.abort();
  }, [lesson, seed, shape]);
  return made?.lesson === lesson && made.shape === shape ? made.slides : NONE;
}
