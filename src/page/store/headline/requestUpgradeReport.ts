/** Rehearses an upgrade in copies of a run, in the background worker. */
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { ServerName } from '../../../model/protocol/servers/serverNames.ts';
import type { UpgradeReport } from '../../../model/protocol/UpgradeReport.ts';
import { askInBackground } from '../link/backgroundHost.ts';
import { notify } from '../notices.ts';
import type { Workspace } from '../session/session.ts';
import { findingListenersOf } from '../link/findings.ts';

/** @returns false if the request has failed. A request that a later one replaces has not failed. */
export async function requestUpgradeReport(
  workspace: Workspace,
  { setup, inputs, atUs }: RunPosition,
  to: ServerName,
  listener: (report: UpgradeReport) => void,
): Promise<boolean> {
  findingListenersOf(workspace).upgrade = listener;
  const answer = await askInBackground(workspace, 'run.upgrade', { setup, inputs, atUs, to });
  if (answer.ok || answer.error.code === 'replaced') return true;
  notify('problem', 'bad', { text: answer.error.text }, answer.error.text);
  return false;
}
