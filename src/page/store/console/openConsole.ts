import { isSentinel } from '../../../model/protocol/deployment.ts';
import { ENDED, ProcessState } from '../../../model/protocol/Frame.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { behaviourOf } from '../behaviourOf.ts';
import { allowedNow } from '../challenge/rules.ts';
import { layoutStore, showSheetTab } from '../layout.ts';
import { isClusterRun } from '../run.ts';
import { openWorkbench, typeInTerminal } from '../terminal/openWorkbench.ts';
import { requestInputFocus } from '../terminal/inputFocus.ts';
import { activateTerminal, terminalStore } from '../terminal/terminals.ts';
import { consoleStore, setConsoleNode } from './consoleLog.ts';
import { isLessonOpen, layoutOf, lessonStore } from '../lesson/lesson.ts';
import { factsOfNow } from '../nodeFacts.ts';
import type { RunSession } from '../session/session.ts';

/** Opens redis-cli connected to this node, and focuses it. */
export function openConsole(session: RunSession, node: NodeIndex): void {
  const run = session.state;
  const card = run.summary?.nodes[node];
  if (!behaviourOf(session.state.setup).hasConsole && card !== undefined)
    return typeInTerminal(
      session,
      `redis-cli ${isClusterRun(run) && !isSentinel(card) ? '-c ' : ''}-p ${card.port}`,
    );
  setConsoleNode(session, node);
  revealConsole(session);
}

/** Opens Terminal 1 at the console's prompt, or the terminals of a run without a console, and moves the focus there. */
export function showConsole(session: RunSession): void {
  leaveStoppedNode(session);
  revealConsole(session);
}

/**
 * A closed redis-cli whose node has stopped opens on a running node instead. It prefers a master,
 * and the same shard. An open redis-cli keeps its node, and so does an exercise.
 */
function leaveStoppedNode(session: RunSession): void {
  const { node, underWay } = consoleStore.get(session);
  const { summary } = session.state;
  const facts = factsOfNow(session);
  const isOpen = document.getElementById('console-input') !== null;
  if (isOpen || underWay !== 'nothing' || isLessonOpen(lessonStore.get(session.workspace))) return;
  if (summary === null || !ENDED.includes(facts[node]?.state)) return;
  const shard = summary.shards.find(({ nodes }) => nodes.includes(node))?.nodes ?? [];
  const running = [...shard, ...summary.nodes.map(({ index }) => index)].filter((one) => {
    const own = facts[one];
    return (
      own?.state === ProcessState.up && !own.isRemoved && own.isSentinel === facts[node]?.isSentinel
    );
  });
  setConsoleNode(session, running.find((one) => facts[one]?.isMaster) ?? running[0] ?? node);
}

function revealConsole(session: RunSession): void {
  if (behaviourOf(session.state.setup).hasConsole) {
    activateTerminal(session, 1);
    terminalStore.set(session, { isAtConsole: true });
  }
  if (
    allowedNow(session.workspace) === undefined ||
    layoutOf(lessonStore.get(session.workspace)) !== 'challenge' ||
    layoutStore.getState().showsCharts
  )
    return openWorkbench(session);
  // The main area of a challenge has its own redis-cli.
  showSheetTab(session, 'console');
  requestInputFocus();
}
