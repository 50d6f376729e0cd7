import { watchPlaybackControl } from '../actions.ts';
import { findView, terminalStore } from './terminals.ts';
import { layoutOf, lessonStore } from '../lesson/lesson.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

/** The terminals for which a paused run is playing. */
const awaitedOf = perRun(() => new Set<number>());

/**
 * Plays a paused run until the terminal waits for the user, and then pauses it again. If the user
 * plays or pauses meanwhile, that choice stands.
 */
export function playUntilWaiting(session: RunSession, terminal: number): void {
  const { transport } = session.state;
  if (awaitedOf(session).size > 0) return void awaitedOf(session).add(terminal);
  if (transport.playing) return;
  // The steps of a lab wait for syncs and failovers, which end after the prompt has returned.
  if (layoutOf(lessonStore.get(session.workspace)) === 'workbench')
    return void session.ask('transport.play', null);
  awaitedOf(session).add(terminal);
  const wasSteered = watchPlaybackControl(session.workspace);
  const unsubscribe = session.subscribe((run, before) => {
    const { playing, nowUs } = run.transport;
    const isCancelled = wasSteered() || run.isClosed || (before.transport.playing && !playing);
    const hasPlayed = before.transport.playing && nowUs > before.transport.nowUs;
    if (
      !isCancelled &&
      !(hasPlayed && [...awaitedOf(session)].every((terminal) => isWaiting(session, terminal)))
    )
      return;
    unsubscribe();
    awaitedOf(session).clear();
    if (!isCancelled) void session.ask('transport.pause', null);
  });
  void session.ask('transport.play', null);
}

function isWaiting(session: RunSession, terminal: number): boolean {
  if (terminalStore.get(session).sent.some((one) => one.terminal === terminal)) return false;
  const view = findView(session, terminal);
  if (view === undefined || view.isEndless || view.editing !== null) return true;
  const machine = session.state.summary?.lab?.machines[view.machine];
  return view.reader !== 'none' || machine?.state === 'off';
}
