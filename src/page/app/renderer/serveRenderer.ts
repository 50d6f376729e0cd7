import { RENDERER_PARAMETER } from '../../store/time/rendering.ts';
import type { RendererFrame } from '../../views/dialogs/export/renderLesson.ts';
import type { Workspace } from '../../store/session/session.ts';

export function isRenderer(): boolean {
  return new URLSearchParams(location.search).has(RENDERER_PARAMETER) && frameElement !== null;
}

/** Offers the renderer to the page that has loaded this one in an iframe. */
export function serveRenderer(workspace: Workspace, makeWorker: () => Worker): void {
  const frame = frameElement as RendererFrame;
  frame.render = async (job, settings) => {
    const { render } = await import('./render.tsx');
    await render(workspace, job, settings, makeWorker());
  };
}
