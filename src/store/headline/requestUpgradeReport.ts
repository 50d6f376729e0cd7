/** Rehearses an upgrade in copies of the open run, in the background worker. */
import type { ServerName } from '../../protocol/servers/serverNames.ts';
import type { UpgradeReport } from '../../protocol/UpgradeReport.ts';
import { askInBackground } from '../link/backgroundHost.ts';
import { findingListeners } from '../link/findings.ts';
import { notify } from '../notices.ts';
import { inputsOfBranch, runStore } from '../run.ts';

/** @returns false if the request has failed. A request that a later one replaces has not failed. */
export async function requestUpgradeReport(
  to: ServerName,
  listener: (report: UpgradeReport) => void,
): Promise<boolean> {
  const { setup, transport } = runStore.getState();
  if (setup === null) return false;
  findingListeners.upgrade = listener;
  const position = { setup, inputs: inputsOfBranch(), atUs: Math.floor(transport.nowUs) };
  const answer = await askInBackground('run.upgrade', { ...position, to });
  if (answer.ok || answer.error.code === 'replaced') return true;
  notify('problem', 'bad', { text: answer.error.text }, answer.error.text);
  return false;
}
