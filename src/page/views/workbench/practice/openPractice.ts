import { practiceRun } from '../../../../content/lessons/runbooks/practiceRun.ts';
import { PRACTICE_START_US, type PracticeName } from '../../../../model/protocol/practices.ts';
import { openRun, setSpeed } from '../../../store/actions.ts';
import { runbookPages } from './runbookPages.ts';
import type { Workspace } from '../../../store/session/session.ts';

/** The run plays in real time, because a runbook states how long its steps may take. */
export async function openPractice(workspace: Workspace, name: PracticeName): Promise<boolean> {
  const { setup, inputs } = practiceRun(name, runbookPages('en'));
  const isOpen = await openRun(workspace, setup, inputs, PRACTICE_START_US);
  if (isOpen) setSpeed(workspace.session, 1);
  return isOpen;
}
