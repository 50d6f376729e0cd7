/**
 * The playhead of Compare. The workers never play by themselves: the page moves both to the same
 * time and waits for both, so a slower run cannot fall behind.
 */
import type { Both } from '../../../model/protocol/RunPair.ts';
import { onTick } from '../link/frameLoop.ts';
import { requestRedraw } from '../link/redraw.ts';
import { compareStore } from './compare.ts';
import type { SimulatedRun } from './showPair.ts';
import type { Workspace } from '../session/session.ts';
import { pageClockStore } from '../time/rendering.ts';

/** The range of the playhead, relative to the first fault. */
interface Range {
  readonly fromUs: number;
  readonly toUs: number;
}

/** The most wall-clock time that one step covers, so that playback does not jump after a stall. */
const STEP_MS_MAX = 200;

export function clampOffset(offsetUs: number, { fromUs, toUs }: Range): number {
  return Math.round(Math.max(fromUs, Math.min(toUs, offsetUs)));
}

export function movePlayhead(offsetUs: number, range: Range): void {
  compareStore.setState({ offsetUs: clampOffset(offsetUs, range), isPlaying: false });
}

export function togglePairPlaying(): void {
  compareStore.setState(({ isPlaying }) => ({ isPlaying: !isPlaying }));
}

/** Keeps both runs at the playhead. Returns a function that stops doing so. */
export function drivePlayhead(
  workspace: Workspace,
  runs: Both<SimulatedRun>,
  range: Range,
  onFailure: (reason: unknown) => void,
): () => void {
  let lastMs = Infinity;
  let shownUs = NaN;
  let isSeeking = false;
  const showSpeed = (): void => {
    const { isPlaying, speed: chosen } = compareStore.getState();
    const speed = isPlaying ? chosen : 0;
    for (const { workspace: side } of runs.map(({ host }) => host))
      if (pageClockStore.get(side)?.speed !== speed) pageClockStore.set(side, { speed });
    requestRedraw();
  };
  showSpeed();
  const stopShowing = compareStore.subscribe(showSpeed);
  const stopMoving = onTick(workspace, (timeMs) => {
    if (isSeeking) return;
    advance(Math.max(0, Math.min(STEP_MS_MAX, timeMs - lastMs)), range);
    lastMs = timeMs;
    const { offsetUs } = compareStore.getState();
    if (offsetUs === shownUs) return;
    [shownUs, isSeeking] = [offsetUs, true];
    const seeks = runs.map(({ host, originUs }) =>
      host.ask('transport.seek', { atUs: originUs + offsetUs }),
    );
    Promise.all(seeks).then(() => (isSeeking = false), onFailure);
  });
  return () => {
    stopShowing();
    stopMoving();
  };
}

/** Playback stops at the end of the range, and restarts from the beginning if it is resumed there. */
function advance(elapsedMs: number, range: Range): void {
  const { offsetUs: previousUs, isPlaying, speed } = compareStore.getState();
  const nextUs = previousUs >= range.toUs ? range.fromUs : previousUs + elapsedMs * speed * 1_000;
  const offsetUs = clampOffset(isPlaying ? nextUs : previousUs, range);
  if (offsetUs !== previousUs)
    compareStore.setState({ offsetUs, isPlaying: isPlaying && offsetUs < range.toUs });
}
