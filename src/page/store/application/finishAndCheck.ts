import type { ApplicationSummary } from '../../../model/protocol/Application.ts';
import { requestOrNotify, watchPlaybackControl } from '../actions.ts';
import { cursorStore } from '../time/cursor.ts';
import type { RunSession } from '../session/session.ts';

const STEP_US = 1_000_000;

/** Finishes the application on a new branch, and advances to the result unless the user intervenes. */
export async function finishAndCheck(session: RunSession): Promise<void> {
  cursorStore.set(session, { atUs: null });
  await requestOrNotify(session, 'transport.pause', null);
  const wasSteered = watchPlaybackControl(session.workspace);
  const tree = await requestOrNotify(session, 'branch.tree', null);
  if (!tree.ok) return;
  // A branch lacks the inputs at its own start, and the user may just have given one.
  let atUs = tree.value.atUs + 1;
  const inputs = [{ atUs, input: { type: 'application.finish' } }] as const;
  const isResumed = isInPhase(session, 'finishing');
  const branch = isResumed ? tree.value.branch : tree.value.branches.length;
  if (!isResumed && !(await requestOrNotify(session, 'run.again', { atUs, inputs })).ok) return;
  // Summaries arrive later than answers, so the phase can still be `running`.
  while (isInPhase(session, 'running', 'finishing') && !wasSteered()) {
    atUs += STEP_US;
    await requestOrNotify(session, 'transport.seek', { atUs });
    const reached = await requestOrNotify(session, 'branch.tree', null);
    if (!reached.ok || reached.value.atUs !== atUs || reached.value.branch !== branch) return;
  }
}

function isInPhase(
  session: RunSession,
  ...phases: readonly ApplicationSummary['phase'][]
): boolean {
  return phases.some((phase) => phase === session.state.summary?.application?.phase);
}
