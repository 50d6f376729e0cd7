import { labSetup } from '../../model/formats/setup/labSetup.ts';
import type { ServerName } from '../../model/protocol/servers/serverNames.ts';
import { setSpeed } from './actions.ts';
import { openScenario, serverForNewRun } from './chosenServer.ts';
import type { Workspace } from './session/session.ts';

/** The URL fragment of the empty lab. */
export const LAB_LINK = 'lab';

export function openLab(workspace: Workspace): Promise<boolean> {
  return openLabOn(workspace, serverForNewRun());
}

/**
 * Opens an empty lab, which plays in real time, as a tutorial expects.
 *
 * @param server absent for `LAB_LINK`, which selects its server as a scenario does
 */
export async function openLabOn(workspace: Workspace, server?: ServerName): Promise<boolean> {
  const isOpen = await openScenario(workspace, labSetup(), [], server);
  if (isOpen) setSpeed(workspace.session, 1);
  return isOpen;
}
