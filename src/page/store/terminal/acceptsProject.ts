import { layoutStore } from '../layout.ts';
import { offersShell } from './offersShell.ts';
import type { RunSession } from '../session/session.ts';

/** Whether a lab is on screen. A page that covers it, such as Test, reads dropped folders itself. */
export function acceptsProject(session: RunSession): boolean {
  const isLab = session.state.setup?.lab === true;
  return isLab && offersShell(session) && layoutStore.getState().dialog === null;
}
