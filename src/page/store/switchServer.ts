/**
 * Replays the open run on another server, with the same seed and all its branches. Directives that
 * the other server lacks are left out, and are restored on a switch to a server that has them.
 */
import { expandSetup } from '../../model/formats/setup/expandSetup.ts';
import { withServer } from '../../model/formats/setup/withServer.ts';
import type { CountedSetup } from '../../model/protocol/CountedSetup.ts';
import type { Directives } from '../../model/protocol/Directives.ts';
import { FEW_NODES_MAX } from '../../model/protocol/Frame.ts';
import { CONFIG_LINES_MAX } from '../../model/protocol/limits.ts';
import type { RunSetup } from '../../model/protocol/RunSetup.ts';
import {
  DEFAULT_SERVER,
  SERVER_LABELS,
  type ServerName,
} from '../../model/protocol/servers/serverNames.ts';
import { applyOpenedRun, requestOrNotify, watchPlaybackControl } from './actions.ts';
import { rememberServer } from './chosenServer.ts';
import { notify } from './notices.ts';
import { oneAtATime } from './oneAtATime.ts';
import { selectionStore } from './selection.ts';
import type { RunSession, Workspace } from './session/session.ts';
import { perRun, perWorkspace } from './session/scoped.ts';

/** The run's setup with the directives that were left out. */
const completeOf = perRun(() => ({ setup: null as RunSetup | null }));
const inTurnOf = perWorkspace(oneAtATime);

export function switchServer(workspace: Workspace, server: ServerName): Promise<void> {
  return inTurnOf(workspace)(async () => {
    await workspace.whenRunIsReplaced();
    const { session } = workspace;
    const open = session.state.setup;
    if (open === null) return;
    rememberServer(server);
    if (server === (open.server ?? DEFAULT_SERVER)) return;
    const setup = completeOf(session).setup ?? open;
    await openSupported(workspace, withServer(setup, server), (one) => changeSetup(session, one));
  });
}

/**
 * The worker supplies the inputs, because the page's copy can lack a fault that was just ordered.
 *
 * @returns false if the setup was rejected, or if the user has opened another run in the meantime
 */
async function changeSetup(session: RunSession, setup: RunSetup): Promise<boolean> {
  const { workspace } = session;
  if (workspace.isReplacingRun || session.state.isClosed) return false;
  const wasSteered = watchPlaybackControl(workspace);
  if (setup.processes.length > FEW_NODES_MAX) notify('starting');
  const answer = await requestOrNotify(workspace.session, 'run.changeSetup', { setup });
  if (!answer.ok) return false;
  // The nodes are the same, and a shortcut must still act on the node that the user selected.
  const { node, group, link } = selectionStore.get(workspace.session);
  applyOpenedRun(workspace, answer.value);
  selectionStore.set(workspace.session, { node, group, link });
  if (!wasSteered()) void requestOrNotify(workspace.session, 'transport.play', null);
  return true;
}

/**
 * Opens a setup without the directives that only other servers have, and tells the user about them.
 *
 * @returns false if the setup was rejected
 */
export async function openSupported(
  workspace: Workspace,
  wanted: RunSetup | CountedSetup,
  open: (setup: RunSetup) => Promise<boolean>,
): Promise<boolean> {
  const setup = 'topology' in wanted ? expandSetup(wanted) : wanted;
  const lacking = await lackingLines(workspace, setup);
  if (!(await open(lacking.length === 0 ? setup : without(setup, lacking)))) return false;
  completeOf(workspace.session).setup = setup;
  notifyLacking(setup, lacking);
  return true;
}

/** Removes the directives that only other servers have, and tells the user about them. */
export async function withoutLacking(workspace: Workspace, setup: RunSetup): Promise<RunSetup> {
  const lacking = await lackingLines(workspace, setup);
  notifyLacking(setup, lacking);
  return without(setup, lacking);
}

function notifyLacking(setup: RunSetup, lacking: readonly Line[]): void {
  const server = SERVER_LABELS[setup.server ?? DEFAULT_SERVER];
  const names = [...new Set(lacking.map(({ name }) => name))].join(', ');
  if (lacking.length > 0) notify('serverLacks', 'info', { server, names });
}

interface Line {
  readonly name: string;
  readonly value: string;
}

async function lackingLines(workspace: Workspace, setup: RunSetup): Promise<readonly Line[]> {
  const { config, processes, server = DEFAULT_SERVER } = setup;
  const all = [config, ...processes.map((process) => process.config ?? {})].flatMap((one) =>
    Object.entries(one).map(([name, value]) => [`${name}\n${value}`, { name, value }] as const),
  );
  const lines = [...new Map(all).values()].slice(0, CONFIG_LINES_MAX);
  const answer = await workspace.ask('config.read', lines);
  return lines.filter(
    (_, at) => answer.ok && answer.value[at]?.servers?.includes(server) === false,
  );
}

function without(setup: RunSetup, lacking: readonly Line[]): RunSetup {
  const kept = (config: Directives): Directives =>
    Object.fromEntries(
      Object.entries(config).filter(
        ([name, value]) => !lacking.some((line) => line.name === name && line.value === value),
      ),
    );
  const processes = setup.processes.map((process) =>
    process.config === undefined ? process : { ...process, config: kept(process.config) },
  );
  return { ...setup, config: kept(setup.config), processes };
}
