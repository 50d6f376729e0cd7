import type { NodeFacts } from '../../../analysis/runs/headline/readFacts.ts';
import { ProcessState } from '../../../model/protocol/Frame.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { TypedCommand } from '../../../model/protocol/TypedData.ts';

/**
 * Chooses the node for the next command of the command box. Like any client, the box keeps a connection
 * that works, even to a master that has been replaced. Otherwise it looks for a master.
 *
 * @param isSelected whether the user has selected the connected node, which may then be a replica
 */
export function chooseNode(
  { ownership, reachability, slots, typed }: RunSummary,
  facts: readonly NodeFacts[],
  connected: NodeIndex,
  isSelected: boolean,
): NodeIndex {
  const left = findLeftNode(typed?.commands ?? []);
  const answers = (node: NodeIndex): boolean =>
    node !== left &&
    facts[node]?.state === ProcessState.up &&
    !facts[node].isSentinel &&
    !facts[node].isRemoved &&
    !reachability.cutFromClients.includes(node);
  // Every node of a cluster redirects to the right master.
  if (answers(connected) && (isSelected || slots !== undefined)) return connected;
  const running = [connected, ...ownership.map(({ named }) => named), ...facts.keys()].filter(
    answers,
  );
  return running.find((node) => facts[node]?.isMaster) ?? running[0] ?? connected;
}

/**
 * Returns the node that redirected the console, or -1. A command for that node would still go to the
 * target of the redirection, even if it is down, because the console reconnects only for another node.
 */
function findLeftNode(commands: readonly TypedCommand[]): NodeIndex {
  const asked = commands.at(-1)?.node ?? -1;
  const moved = commands.findLast(
    ({ node, redirectedTo }) => node !== asked || redirectedTo !== undefined,
  );
  return moved?.node === asked && moved.redirectedTo !== asked ? asked : -1;
}
