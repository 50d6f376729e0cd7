/** The state of a replay that was opened from the link or the file of a failed test. */
import type { TestFailure } from '../../model/protocol/TestFailure.ts';
import { requestOrNotify } from './actions.ts';
import type { RunState } from './run.ts';
import type { RunSession } from './session/session.ts';

/** Returns the failed test that the run replays. A branch that the user has started is another history. */
export function replayedTestOf({ testFailure, transport }: RunState): TestFailure | null {
  return transport.branch === 0 ? testFailure : null;
}

/** Whether the replay is paused at the time at which the test injected its fault. */
export function isAtFault(run: RunState): boolean {
  return replayedTestOf(run)?.atUs === run.transport.nowUs && !run.transport.playing;
}

export function goToFault(session: RunSession): void {
  const failure = replayedTestOf(session.state);
  if (failure !== null) void requestOrNotify(session, 'transport.seek', { atUs: failure.atUs });
}

export function setTestNoteOpen(session: RunSession, isTestNoteOpen: boolean): void {
  session.setState({ isTestNoteOpen });
}
