import { order, watchSteering } from '../actions.ts';
import { cursorStore } from './cursor.ts';
import { runStore, type RunState } from '../run.ts';
import { seek } from './seek.ts';

/** A microsecond is rounding; a step back by one message may be little more. */
const ROUNDING_US = 1;

/** Whether the page looks back, or repeats what was already computed. */
export function isPast({ transport }: Pick<RunState, 'transport'>): boolean {
  return transport.headUs - transport.nowUs > ROUNDING_US;
}

/** To the newest moment. That of a live world is another one by the time the wish arrives: it is followed. */
export function toNow(): void {
  const { isLive, transport } = runStore.getState();
  if (isLive) void order('transport.play', null);
  else seek(transport.headUs);
}

/** To the newest moment, and on from there. */
export async function goOnFromNow(): Promise<void> {
  const run = runStore.getState();
  const wasSteered = watchSteering();
  cursorStore.setState({ atUs: null });
  if (!run.isLive && isPast(run)) await order('transport.seek', { atUs: run.transport.headUs });
  if (!wasSteered()) void order('transport.play', null);
}
