/** Replays one phase of a failover, in the mesh if the nodes exchange messages in it. */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import type { EpisodePhase } from '../../../model/protocol/failover/Episode.ts';
import { requestOrNotify } from '../actions.ts';
import { showCentreTab } from '../layout.ts';
import { meshTabOf } from '../meshTab.ts';
import { historyKeyOf } from '../run.ts';
import { isMotionReduced } from '../settings.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';
import { useScopedStore } from '../session/context.ts';

export type ReplayedPhase = Pick<EpisodePhase, 'name' | 'startUs' | 'endUs'>;

/** The other phases are waits of the clients, of an operator or for the replication stream. */
const WITH_MESSAGES: ReadonlySet<EpisodePhase['name']> = new Set([
  'detect',
  'agree',
  'delay',
  'vote',
  'spread',
  'elect',
  'promote',
  'reconfigure',
  'switch',
]);
/** A replay is at real speed if that takes a time in this range. */
const SECONDS = { least: 2, most: 6 };

const replayedStore = createRunStore<ReplayedPhase | null>(() => null, endReplayOnChange);

function endReplayOnChange(session: RunSession): void {
  session.subscribe((run, before) => {
    if (replayedStore.get(session) && historyKeyOf(run) !== historyKeyOf(before))
      endPhaseReplay(session);
  });
}

/** Returns the phase that was replayed last, until the user selects something else or changes the run. */
export function useReplayedPhase(): ReplayedPhase | null {
  return useScopedStore(replayedStore);
}

export function endPhaseReplay(session: RunSession): void {
  replayedStore.set(session, null);
}

/** Returns the tab in which a phase's messages are drawn, or null if it has none. */
export function meshTabFor(session: RunSession, { name }: ReplayedPhase): string | null {
  const run = session.state;
  return WITH_MESSAGES.has(name) && !run.isLive ? meshTabOf(session.workspace, run) : null;
}

/** Plays a phase from its start, and pauses at its end. A bridge cannot do that. */
export async function replayPhase(session: RunSession, phase: ReplayedPhase): Promise<void> {
  const { isLive, transport } = session.state;
  if (isLive || phase.startUs < 0) return;
  const { name, startUs } = phase;
  const endUs = phase.endUs < 0 ? transport.headUs : phase.endUs;
  const tab = meshTabFor(session, phase);
  if (tab !== null) showCentreTab(session, tab);
  replayedStore.set(session, { name, startUs, endUs });
  await requestOrNotify(session, 'transport.pause', null);
  await requestOrNotify(session, 'transport.seek', { atUs: isMotionReduced() ? endUs : startUs });
  if (isMotionReduced() || endUs <= startUs) return;
  const seconds = Math.min(SECONDS.most, Math.max(SECONDS.least, (endUs - startUs) / SECOND_US));
  await requestOrNotify(session, 'transport.glide', {
    legs: [{ untilUs: endUs, seconds }],
    stops: true,
  });
}
