import type { RunPosition } from '../../model/protocol/RunPosition.ts';
import type { RunSession } from './session/session.ts';

/** Returns the open branch up to its head, and the time that is shown. */
export async function readOpenRun(
  session: RunSession,
): Promise<{ run: RunPosition; atUs: number } | null> {
  const tree = await session.ask('branch.tree', null);
  const { setup } = session.state;
  const branch = tree.ok && tree.value.branches.find(({ id }) => id === tree.value.branch);
  if (!tree.ok || !branch || setup === null) return null;
  const { atUs } = tree.value;
  return { run: { setup, inputs: branch.inputs, atUs: Math.max(atUs, branch.headUs) }, atUs };
}
