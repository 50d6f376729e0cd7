/** Keeps the faults and commands that the learner has entered at the present step, for a reload. */
import type { TimedInput } from '../../../model/protocol/WorldInput.ts';
import { giveInput } from '../actions.ts';
import { hasStopped } from '../run.ts';
import { runClock } from '../time/runClock.ts';
import { lessonStore } from './lesson.ts';
import { recordEntered } from './lessonRecords.ts';
import { showTyped } from './pageHost.ts';
import { whenIdle } from './working.ts';
import type { Workspace } from '../session/session.ts';

export function recordEnteredInputs(workspace: Workspace): void {
  let entered: readonly TimedInput[] = [];
  lessonStore.subscribe(workspace, ({ state, actions }, previous) => {
    if (state === null || actions === previous.actions) return;
    const atUs = runClock(workspace.session).nowUs;
    entered = actions.map((input, at) => entered[at] ?? { atUs, input });
    if (entered.length > 0) recordEntered(state, entered);
  });
}

/** Enters stored inputs at their times, as the learner did, so that the lesson reacts as it did then. */
export async function enterAgain(
  workspace: Workspace,
  inputs: readonly TimedInput[],
): Promise<void> {
  if (inputs.length === 0) return;
  await whenIdle(workspace);
  const { state } = lessonStore.get(workspace);
  for (const { atUs, input } of inputs) {
    if (atUs > runClock(workspace.session).nowUs) await workspace.ask('transport.seek', { atUs });
    if (lessonStore.get(workspace).state !== state || !(await giveInput(workspace.session, input)))
      break;
    showTyped(workspace, input);
    await whenIdle(workspace);
  }
  // Inputs that crash the worker would make the step impossible to open.
  if (state !== null && hasStopped(workspace.session.state)) recordEntered(state, []);
}
