/** The server that the user chose last. Scenarios open on it, but links and lessons name their own. */
import { withServer } from '../../model/formats/setup/withServer.ts';
import type { CountedSetup } from '../../model/protocol/CountedSetup.ts';
import type { RunSetup } from '../../model/protocol/RunSetup.ts';
import {
  DEFAULT_SERVER,
  NEW_RUN_SERVER,
  SERVER_NAMES,
  type ServerName,
} from '../../model/protocol/servers/serverNames.ts';
import type { TimedInput } from '../../model/protocol/WorldInput.ts';
import { openRun } from './actions.ts';
import { recallOneOf, remember } from './remembered.ts';
import type { RunState } from './run.ts';
import type { Workspace } from './session/session.ts';

export function rememberServer(server: ServerName): void {
  remember('server', server);
}

export function serverOfRun({ setup }: Pick<RunState, 'setup'>): ServerName {
  return setup?.server ?? DEFAULT_SERVER;
}

export function serverForNewRun(): ServerName {
  return recallOneOf('server', SERVER_NAMES, NEW_RUN_SERVER);
}

/** Opens a deployment that has no script, and therefore no description that depends on its server. */
export function openNewRun(workspace: Workspace, setup: RunSetup | CountedSetup): Promise<boolean> {
  return openScenario(workspace, setup, [], serverForNewRun());
}

/** Opens a built-in scenario on the given server, unless the scenario needs a particular one. */
export function openScenario(
  workspace: Workspace,
  setup: RunSetup | CountedSetup,
  inputs: readonly TimedInput[] = [],
  server = recallOneOf('server', SERVER_NAMES, DEFAULT_SERVER),
): Promise<boolean> {
  return openRun(workspace, withServer(setup, setup.server ?? server), inputs);
}
