/**
 * The time cursor: the vertical line shared by all charts. When `atUs` is null, it follows the
 * playback clock. While the user drags it, `atUs` holds the target time and the simulation seeks to
 * that time. `hoverAtUs` is only a visual hint.
 */
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';

export interface CursorState {
  readonly atUs: number | null;
  readonly hoverAtUs: number | null;
}

export const cursorStore = createRunStore<CursorState>(() => ({ atUs: null, hoverAtUs: null }));

export function hoverTime(session: RunSession, hoverAtUs: number | null): void {
  cursorStore.set(session, { hoverAtUs });
}
