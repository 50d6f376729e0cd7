/**
 * The simulated times that canvases need. They are read from the worker's latest state snapshot
 * (frame), because the store's clock updates only ten times per second.
 */
import { FrameHeader } from '../../../model/protocol/Frame.ts';
import { cursorStore } from './cursor.ts';
import type { RunSession } from '../session/session.ts';

export interface RunClock {
  /** The run's current time. */
  readonly nowUs: number;
  /** The latest time that has been simulated in the current branch of the run's history. */
  readonly headUs: number;
  /** The position of the time cursor. During a drag, it moves before `nowUs` does. */
  readonly cursorUs: number;
}

export function runClock(session: RunSession): RunClock {
  const { transport } = session.state;
  const header = session.frames.latest?.header;
  const nowUs = header?.[FrameHeader.nowUs] ?? transport.nowUs;
  const headUs = Math.max(nowUs, header?.[FrameHeader.headUs] ?? 0, transport.headUs);
  return { nowUs, headUs, cursorUs: cursorStore.get(session).atUs ?? nowUs };
}
