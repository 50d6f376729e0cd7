import { isListCurrent } from '../../../analysis/runs/helped/repeatOriginal.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { TestedChanges } from './TestedChanges.ts';
import type { RunSession } from '../session/session.ts';
import { perRun } from '../session/scoped.ts';

const knownOf = perRun(() => ({
  latest: null as { readonly historyKey: string; readonly changes: TestedChanges } | null,
}));

/** Returns the open run's list, which is kept until the user acts, or the run's figures have changed. */
export function changesOfOpenRun(
  session: RunSession,
  historyKey: string,
  setup: RunSetup,
): TestedChanges {
  const known = knownOf(session);
  const { summary } = session.state;
  const listed = known.latest?.changes.list.getState().original;
  if (
    known.latest?.historyKey !== historyKey ||
    (listed?.ok && !isListCurrent(listed.value, summary))
  )
    known.latest = {
      historyKey,
      changes: new TestedChanges({ setup, inputs: session.inputs }, summary),
    };
  return known.latest.changes;
}
