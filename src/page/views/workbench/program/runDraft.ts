/** Starts a run of the program in the editor. */
import {
  findFirstAction,
  withoutActions,
  withProgram,
} from '../../../../analysis/runs/applicationRuns.ts';
import { hasSlots } from '../../../../model/protocol/deployment.ts';
import type { PairedRun } from '../../../../model/protocol/RunPair.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { openRun, setWorkload } from '../../../store/actions.ts';
import { allowProgram } from '../../../store/application/blockedPrograms.ts';
import { behaviourOf } from '../../../store/behaviourOf.ts';
import { chosenDraft, draftStore, findVersion } from './drafts.ts';
import type { RunSession, Workspace } from '../../../store/session/session.ts';

/** A repeated run opens this long before its first fault. */
const LEAD_US = 2_000_000;
/** The other examples need a replica, so they leave Redlock's independent masters. */
const WITH_REPLICAS = 'mode sentinel; masters 1; replicas 2';

/** Returns the settings that change the deployment for a draft, or an empty text. */
export function deploymentFor(id: string, setup: RunSetup | null): string {
  const version = findVersion(id)?.version;
  if (version === undefined || setup === null || !behaviourOf(setup).canVarySetup) return '';
  const { shards, processes } = setup;
  const areIndependent = !hasSlots(setup) && shards > 1 && processes.length === shards;
  return version.deployment ?? (areIndependent ? WITH_REPLICAS : '');
}

/**
 * Returns the run that the user has asked for, and allows its program even if it has hung before.
 *
 * @throws InputError if a fault does not apply to the program's deployment
 */
export async function prepareDraftRun(
  session: RunSession,
  keepsFaults: boolean,
): Promise<PairedRun | null> {
  const { setup } = session.state;
  if (setup === null) return null;
  const state = draftStore.getState();
  const { ratePerSecond, instances } = state;
  const { id, source } = chosenDraft(state);
  const open = { setup, inputs: session.inputs };
  const run = keepsFaults ? open : withoutActions(open, await askBuiltSetup(session, open));
  allowProgram(source);
  return withProgram(run, {
    application: { source, ratePerSecond },
    instances,
    deployment: deploymentFor(id, setup),
  });
}

async function askBuiltSetup(session: RunSession, { inputs }: PairedRun): Promise<RunSetup | null> {
  if (!inputs.some(({ input }) => input.type === 'operation.start')) return null;
  const answer = await session.ask('inspect.builtSetup', null);
  return answer.ok ? answer.value : null;
}

/** @throws InputError as `prepareDraftRun` does */
export async function runDraft(workspace: Workspace, keepsFaults: boolean): Promise<void> {
  const run = await prepareDraftRun(workspace.session, keepsFaults);
  if (run === null) return;
  // A new run would lack the servers that the user has started.
  if (!behaviourOf(run.setup).canVarySetup) {
    await setWorkload(workspace.session, run.setup.workload);
    return;
  }
  const first = findFirstAction(run.inputs);
  await openRun(workspace, run.setup, run.inputs, first ? Math.max(0, first.atUs - LEAD_US) : null);
}
