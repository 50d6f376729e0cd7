import { isSentinel } from '../../../model/protocol/deployment.ts';
import { ENDED, ProcessState } from '../../../model/protocol/Frame.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { behaviourOf } from '../behaviourOf.ts';
import { allowedNow } from '../challenge/rules.ts';
import { layoutStore, showSheetTab } from '../layout.ts';
import { isClusterRun, runStore } from '../run.ts';
import { openWorkbench, typeInTerminal } from '../terminal/openWorkbench.ts';
import { requestInputFocus } from '../terminal/inputFocus.ts';
import { activateTerminal, terminalStore } from '../terminal/terminals.ts';
import { consoleStore, setConsoleNode } from './consoleLog.ts';
import { isLessonOpen, layoutOf, lessonStore } from '../lesson/lesson.ts';
import { factsOfNow } from '../nodeFacts.ts';

/** Opens redis-cli connected to this node, and focuses it. */
export function openConsole(node: NodeIndex): void {
  const run = runStore.getState();
  const card = run.summary?.nodes[node];
  if (!behaviourOf().hasConsole && card !== undefined)
    return typeInTerminal(
      `redis-cli ${isClusterRun(run) && !isSentinel(card) ? '-c ' : ''}-p ${card.port}`,
    );
  setConsoleNode(node);
  revealConsole();
}

/** Opens Terminal 1 at the console's prompt, or the terminals of a run without a console, and moves the focus there. */
export function showConsole(): void {
  leaveStoppedNode();
  revealConsole();
}

/**
 * A closed redis-cli whose node has stopped opens on a running node instead. It prefers a master,
 * and the same shard. An open redis-cli keeps its node, and so does an exercise.
 */
function leaveStoppedNode(): void {
  const { node, underWay } = consoleStore.getState();
  const { summary } = runStore.getState();
  const facts = factsOfNow();
  const isOpen = document.getElementById('console-input') !== null;
  if (isOpen || underWay !== 'nothing' || isLessonOpen(lessonStore.getState())) return;
  if (summary === null || !ENDED.includes(facts[node]?.state)) return;
  const shard = summary.shards.find(({ nodes }) => nodes.includes(node))?.nodes ?? [];
  const running = [...shard, ...summary.nodes.map(({ index }) => index)].filter((one) => {
    const own = facts[one];
    return (
      own?.state === ProcessState.up && !own.isRemoved && own.isSentinel === facts[node]?.isSentinel
    );
  });
  setConsoleNode(running.find((one) => facts[one]?.isMaster) ?? running[0] ?? node);
}

function revealConsole(): void {
  if (behaviourOf().hasConsole) {
    activateTerminal(1);
    terminalStore.setState({ isAtConsole: true });
  }
  if (
    allowedNow() === undefined ||
    layoutOf() !== 'challenge' ||
    layoutStore.getState().showsCharts
  )
    return openWorkbench();
  // The main area of a challenge has its own redis-cli.
  showSheetTab('console');
  requestInputFocus();
}
