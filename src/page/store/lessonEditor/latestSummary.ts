import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { historyKeyOf } from '../run.ts';
import type { RunSession } from '../session/session.ts';
import { createRunStore } from '../session/scoped.ts';

/** The summary of the latest time that the open branch has shown. It stays when an earlier step is selected. */
export const latestSummaryStore = createRunStore<{ readonly summary: RunSummary | null }>(
  (session) => ({
    summary: session.state.summary,
  }),
  followSummaries,
);

function followSummaries(session: RunSession): void {
  session.subscribe((run, previous) => {
    const isNew = run.summary !== previous.summary;
    const known = latestSummaryStore.get(session).summary;
    if (historyKeyOf(run) !== historyKeyOf(previous))
      latestSummaryStore.set(session, { summary: isNew ? run.summary : null });
    else if (isNew && (run.summary?.nowUs ?? 0) >= (known?.nowUs ?? 0))
      latestSummaryStore.set(session, { summary: run.summary });
  });
}
