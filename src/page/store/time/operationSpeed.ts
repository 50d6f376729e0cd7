/** Plays a long operation faster than real time, unless the user has chosen a speed. */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { isFullyAvailable } from '../../../analysis/runs/headline/downtime.ts';
import { isAboutLoad } from '../../../analysis/runs/headline/isAboutLoad.ts';
import { listPendingOperations } from '../../../analysis/runs/headline/operationReport.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { RUN_US_MAX } from '../../../model/protocol/limits.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { requestOrNotify, watchPlaybackControl } from '../actions.ts';
import { isLessonOpen, lessonStore } from '../lesson/lesson.ts';
import type { RunSession } from '../session/session.ts';

const SPEED = 4;
/** Nothing happens during the pauses between the resets of Sentinels. */
const RESET_SPEED = 10;
const SKIP_US_MAX = 600 * SECOND_US;

/** An operation's first second, a failover, and an outage that load does not explain play at normal speed. */
export function chooseOperationSpeed(summary: RunSummary): number {
  const [view] = listPendingOperations(summary);
  if (view?.state !== 'running' || summary.nowUs - view.startedAtUs < SECOND_US) return 1;
  const hasFailover = failoversOf(summary).some(({ outcome }) => outcome === 'running');
  if (hasFailover || !(isFullyAvailable(summary.availability) || isAboutLoad(summary))) return 1;
  return view.steps[view.step]?.kind === 'reset' ? RESET_SPEED : SPEED;
}

/** @returns a function that stops watching */
export function watchOperationSpeed(session: RunSession): () => void {
  let requested = 1;
  const request = (speed: number): void => {
    if (speed !== requested) void session.ask('transport.hurry', { speed });
    requested = speed;
  };
  const stop = session.subscribe(({ summary, isLive }, previous) => {
    if (summary === null || summary === previous.summary || isLive) return;
    request(isLessonOpen(lessonStore.get(session.workspace)) ? 1 : chooseOperationSpeed(summary));
  });
  return () => {
    stop();
    request(1);
  };
}

/** Runs at full speed until the running operation ends, and plays on from there. */
export async function skipOperation(session: RunSession): Promise<void> {
  const { transport, summary } = session.state;
  const id = listPendingOperations(summary)[0]?.id;
  const atMostUs = Math.min(transport.nowUs + SKIP_US_MAX, RUN_US_MAX);
  const until = { kind: 'traceEvent', eventKinds: ['operation.ended'], atMostUs } as const;
  if (!(await requestOrNotify(session, 'transport.runUntil', until)).ok) return;
  const wasSteered = watchPlaybackControl(session.workspace);
  const stop = session.subscribe((run) => {
    if (wasSteered()) return stop();
    if (listPendingOperations(run.summary)[0]?.id === id) return;
    stop();
    void requestOrNotify(session, 'transport.play', null);
  });
}
