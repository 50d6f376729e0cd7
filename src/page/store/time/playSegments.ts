/**
 * Shows the transition from one lesson step to the next: in slow motion or, if the user prefers
 * reduced motion, as still frames.
 */
import { stillOf, type SlowSegment } from '../../../content/lessons/slowSegments.ts';
import type { RunState } from '../run.ts';
import { isMotionReduced } from '../settings.ts';
import { isReplaying, slowMotionStore } from './slowMotion.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';

interface Show {
  readonly isStill: boolean;
  isOver: boolean;
  /**
   * Ends the current wait, which is either for the user to advance to the next still frame or for
   * the last slow-motion segment to finish.
   */
  wake: () => void;
}

const playingOf = perWorkspace(() => ({ show: null as Show | null }));

/**
 * Plays slow-motion segments. Resolves when the run reaches the end of the last segment, or when
 * `endSegmentPlayback` is called.
 */
export async function playSegments(
  workspace: Workspace,
  beats: readonly SlowSegment[],
): Promise<void> {
  const playing = playingOf(workspace);
  endSegmentPlayback(workspace);
  const isStill = isMotionReduced() && !isReplaying({ segments: beats });
  const mine: Show = { isStill, isOver: false, wake: () => {} };
  playing.show = mine;
  const fromUs = workspace.session.state.transport.nowUs;
  slowMotionStore.set(workspace, { segments: beats, keyFrames: [] });
  await (isStill
    ? showKeyFrames(workspace, mine, fromUs, beats)
    : showMoving(workspace, mine, beats));
  if (playing.show === mine) playing.show = null;
}

/** Ends the current playback, if any, and leaves the run at its current position. */
export function endSegmentPlayback(workspace: Workspace): void {
  const playing = playingOf(workspace);
  if (playing.show === null) return;
  playing.show.isOver = true;
  playing.show.wake();
  playing.show = null;
}

/**
 * Advances to the next still frame.
 * @returns false if no still frames are being shown
 */
export function nextStill(workspace: Workspace): boolean {
  const playing = playingOf(workspace);
  if (playing.show?.isStill !== true) return false;
  playing.show.wake();
  return true;
}

async function showMoving(
  workspace: Workspace,
  mine: Show,
  beats: readonly SlowSegment[],
): Promise<void> {
  const answer = await workspace.ask('transport.glide', { legs: beats, stops: true });
  // If the request was rejected, there is no playback to wait for.
  if (!answer.ok) return;
  // A skip can end the playback before the worker has reported its start, so the state is requested.
  await workspace.ask('view.publish', null);
  if (mine.isOver || !isUnderWay(workspace.session.state)) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  mine.wake = resolve;
  await promise.finally(workspace.subscribe((run) => isUnderWay(run) || resolve()));
}

function isUnderWay({ transport, phase }: RunState): boolean {
  return phase === 'running' && (transport.legsLeft > 0 || transport.playing || transport.seeking);
}

/** Shows each still frame until the user advances to the next one. */
async function showKeyFrames(
  workspace: Workspace,
  mine: Show,
  fromUs: number,
  beats: readonly SlowSegment[],
): Promise<void> {
  for (const [at, beat] of beats.slice(0, -1).entries()) {
    await workspace.ask('transport.seek', {
      atUs: stillOf(beats[at - 1]?.untilUs ?? fromUs, beat),
    });
    if (!mine.isOver)
      await new Promise<void>((resolve) => {
        mine.wake = resolve;
      });
    if (mine.isOver) return;
  }
  await workspace.ask('transport.seek', { atUs: beats.at(-1)?.untilUs ?? fromUs });
}
