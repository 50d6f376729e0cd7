/**
 * The clock of a workspace whose run the page moves from frame to frame, as the video renderer and
 * Compare do. The run is paused at every frame, and the picture is drawn as if it were playing.
 */
import { createWorkspaceStore } from '../session/scoped.ts';

interface PageClock {
  /** Virtual seconds per real second, or 0 while the page rests on a frame. */
  readonly speed: number;
  /** The frame's time in the video that is being rendered. */
  readonly videoMs?: number;
}

/** Null if the worker plays the run. */
export const pageClockStore = createWorkspaceStore<PageClock | null>(() => null);

/** The query parameter that makes the page a renderer, if another page has put it in an iframe. */
export const RENDERER_PARAMETER = 'renderer';
