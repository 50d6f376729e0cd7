/** Starts and stops operations. Each function resolves to false if its inputs were rejected. */
import {
  addReplicaInputs,
  addSentinelInputs,
  addShardInputs,
  startInput,
} from '../../model/formats/setup/operationInputs.ts';
import { NODES_MAX } from '../../model/protocol/limits.ts';
import type { Operation } from '../../model/protocol/Operation.ts';
import type { NodeIndex, WorldInput } from '../../model/protocol/WorldInput.ts';
import { giveTogether, requestOrNotify, watchPlaybackControl } from './actions.ts';
import { isLessonOpen, lessonStore } from './lesson/lesson.ts';
import { isPlayingAction } from './lesson/working.ts';
import { factsOfNow } from './nodeFacts.ts';
import { notify } from './notices.ts';
import { oneAtATime } from './oneAtATime.ts';
import { usualReplicaCount, type RunningDeployment } from './operationChoices.ts';
import { isClusterRun } from './run.ts';
import type { RunSession } from './session/session.ts';
import { nextSummary } from './nextSummary.ts';
import { perRun } from './session/scoped.ts';

const inTurnOf = perRun(() => oneAtATime());

/** Adds a master with as many replicas as most other shards have. */
export function addShard(session: RunSession): Promise<boolean> {
  return addNodes(session, (now) => addShardInputs(now.summary.nodes, usualReplicaCount(now)));
}

export function addReplica(session: RunSession, master: NodeIndex): Promise<boolean> {
  const isCluster = isClusterRun(session.state);
  return addNodes(session, ({ summary }) => addReplicaInputs(summary.nodes, master, isCluster));
}

export function addSentinel(session: RunSession): Promise<boolean> {
  return addNodes(session, ({ summary }) => addSentinelInputs(summary.nodes));
}

export function startOperation(session: RunSession, operation: Operation): Promise<boolean> {
  return giveAndPlay(session, [startInput(operation)]);
}

export function stopOperation(session: RunSession, id: number): Promise<boolean> {
  return giveAndPlay(session, [{ type: 'operation.stop', id }]);
}

/** Returns the open run's nodes, or null if no run is open. */
export function deploymentNow(session: RunSession): RunningDeployment | null {
  const { summary } = session.state;
  return summary && { summary, facts: factsOfNow(session) };
}

/**
 * The names and indices of new nodes come from the summary, so an addition waits until the summary
 * lists the nodes of the previous one.
 */
function addNodes(
  session: RunSession,
  inputsOf: (now: RunningDeployment) => readonly WorldInput[],
): Promise<boolean> {
  return inTurnOf(session)(async () => {
    const run = session.state;
    const now = deploymentNow(session);
    if (now === null || run.isLive || run.isClosed) return false;
    const inputs = inputsOf(now);
    const added = inputs.filter(({ type }) => type === 'process.add');
    const count = now.summary.nodes.length + added.length;
    if (count > NODES_MAX) {
      notify('error.tooManyNodes', 'bad', { max: NODES_MAX, given: count });
      return false;
    }
    if (!(await giveAndPlay(session, inputs))) return false;
    if (session.state.summary?.nodes.length !== count) await nextSummary(session);
    return true;
  });
}

/** An operation takes virtual time, so a paused playground plays. A lesson controls its own playback. */
async function giveAndPlay(session: RunSession, inputs: readonly WorldInput[]): Promise<boolean> {
  // A second click must not repeat the action of a lesson step.
  if (isPlayingAction(session.workspace)) return false;
  const wasSteered = watchPlaybackControl(session.workspace);
  if (!(await giveTogether(session, inputs))) return false;
  const { transport, isLive } = session.state;
  const isPlayground = !isLive && !isLessonOpen(lessonStore.get(session.workspace));
  if (isPlayground && !transport.playing && !wasSteered())
    void requestOrNotify(session, 'transport.play', null);
  return true;
}
