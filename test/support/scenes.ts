/** The scenes of a video, as the renderer reports them. */
import type { VideoScene } from '../../src/content/lessons/rendering/fitScenes.ts';
import { MOTION_MS_MIN } from '../../src/content/lessons/rendering/videoTiming.ts';

export function rest(naturalMs: number): VideoScene {
  return { kind: 'rest', naturalMs, shortestMs: naturalMs };
}

export function motion(naturalMs: number): VideoScene {
  return { kind: 'motion', naturalMs, shortestMs: Math.min(naturalMs, MOTION_MS_MIN) };
}
