/**
 * Keeps the status summary with the latest simulated time on the run's current branch. The timelines
 * are drawn from it, so that a rewind moves only the cursor and does not erase later events.
 */
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import { branchKeyOf } from '../../../store/time/slowMotion.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';

const knownOf = perRun(
  () => ({
    latest: null as { readonly place: string; readonly summary: RunSummary } | null,
  }),
  followSummaries,
);

/** Returns the latest summary of the branch, given the summary at the playback position. */
export function latestSummary(session: RunSession, summary: RunSummary): RunSummary {
  const known = knownOf(session);
  const kept = known.latest?.place === branchKeyOf(session.state) ? known.latest.summary : summary;
  return kept.nowUs > summary.nowUs ? kept : summary;
}

/** Makes this summary the latest one, even if a later one has been seen. */
export function keepSummary(session: RunSession, summary: RunSummary): void {
  knownOf(session).latest = { place: branchKeyOf(session.state), summary };
}

function note(session: RunSession, summary: RunSummary | null): void {
  if (summary !== null) keepSummary(session, latestSummary(session, summary));
}

function followSummaries(session: RunSession): void {
  note(session, session.state.summary);
  session.subscribe(({ summary }, previous) => {
    if (summary !== previous.summary) note(session, summary);
  });
}
