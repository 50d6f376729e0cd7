import { DEFAULT_SETUP } from '../../../model/formats/setup/defaultSetup.ts';
import { withoutApplication } from '../../../model/formats/setup/withoutApplication.ts';
import { openRun } from '../actions.ts';
import { openNewRun } from '../chosenServer.ts';
import type { Workspace } from '../session/session.ts';

/** Restarts the open run with traffic after a program has hung. It keeps the faults for the corrected program. */
export async function reopenWithoutProgram(workspace: Workspace): Promise<void> {
  const { setup } = workspace.session.state;
  const inputs = workspace.session.inputs.filter(({ input }) => input.type !== 'workload.set');
  const isOpen =
    setup !== null &&
    (await openRun(workspace, { ...setup, workload: withoutApplication(setup.workload) }, inputs));
  if (!isOpen) await openNewRun(workspace, DEFAULT_SETUP);
}
