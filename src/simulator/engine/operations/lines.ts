/** Builds each command of an operation twice from the same words: as shell text, and as actions. */
import { isSentinel } from '../../../model/protocol/deployment.ts';
import type { StepKind } from '../../../model/protocol/Operation.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { SAVE_CONFIG } from '../../../model/protocol/runbookCommands.ts';
import type { World } from '../kernel/World.ts';
import { nodeStatuses } from '../observers/liveNodes.ts';
import type {
  Action,
  Expectation,
  OperationLine,
  PlannedStep,
  ProgramAction,
} from '../operator/OperationState.ts';
import { addressOf, endpointOf } from './nodes.ts';
import {
  forEachText,
  limitText,
  programText,
  quote,
  SYNC_US,
  WAIT_US,
  type Word,
} from './shellText.ts';

export const INFO_REPLICATION = ['INFO', 'replication'];

export function commandAction(
  world: World,
  node: NodeIndex,
  words: readonly Word[],
): ProgramAction {
  const { ip, port } = endpointOf(world, node);
  const command = words.map((word) => (typeof word === 'object' ? word.password : String(word)));
  return { do: 'run', node, argv: ['redis-cli', '-h', ip, '-p', String(port), ...command] };
}

export function send(
  world: World,
  nodes: readonly NodeIndex[],
  words: readonly Word[],
): OperationLine {
  return {
    text: forEachText(world, nodes, (cli) => `${cli} ${words.map(quote).join(' ')}`),
    actions: nodes.map((node) => commandAction(world, node, words)),
  };
}

/**
 * Sends a command that may be rejected with certain errors.
 *
 * @param wrapper the function with which the script accepts the same errors
 */
export function sendTolerating(
  world: World,
  nodes: readonly NodeIndex[],
  words: readonly Word[],
  tolerates: string,
  wrapper = `allow ${quote(tolerates)}`,
): OperationLine {
  return {
    text: forEachText(world, nodes, (cli) => `${wrapper} ${cli} ${words.map(quote).join(' ')}`),
    actions: nodes.map((node) => ({ ...commandAction(world, node, words), tolerates })),
  };
}

/**
 * Repeats a command on each node until its reply meets the expectation.
 *
 * @param pollsForUs 0 checks the reply only once
 */
export function waitFor(
  world: World,
  nodes: readonly NodeIndex[],
  words: readonly Word[],
  expects: Expectation,
  pollsForUs = WAIT_US,
): OperationLine {
  const { replica, pattern, endsWith, count = 1 } = expects;
  const awaited = count === 0 ? [] : nodes;
  const test = [
    ...(count === 1 ? [] : [`matches=${count}`]),
    pollsForUs === 0 ? 'check' : `wait_for ${limitText(pollsForUs)}`,
    quote(pattern) + (endsWith === undefined ? '' : `"$${endsWith}"'$'`),
    ...(replica === undefined ? [] : ['only_replica', quote(replica)]),
  ].join(' ');
  return {
    text: forEachText(world, awaited, (cli) => `${test} ${cli} ${words.map(quote).join(' ')}`),
    actions: awaited.map((node) => ({ ...commandAction(world, node, words), expects, pollsForUs })),
  };
}

export function check(
  world: World,
  nodes: readonly NodeIndex[],
  words: readonly Word[],
  pattern: string,
): OperationLine {
  return waitFor(world, nodes, words, { pattern }, 0);
}

export function checkRole(
  world: World,
  nodes: readonly NodeIndex[],
  role: 'master' | 'slave',
): OperationLine {
  return check(world, nodes, INFO_REPLICATION, `role:${role}`);
}

/** Stops a script before it promotes a real replica that is empty, unlike the simulated one. */
export function checkHasSynced(world: World, replica: NodeIndex): OperationLine {
  const link = nodeStatuses(world)[replica]?.copy?.link;
  // An election may have promoted the replica meanwhile.
  const pattern = '^(role:master|master_link_status:up|master_link_down_since_seconds:[0-9])';
  const nodes = link === 'up' || link === 'down' ? [replica] : [];
  return scriptOnly(check(world, nodes, INFO_REPLICATION, pattern));
}

/** Runs `redis-cli --cluster`, which first connects to `node`. */
export function clusterTool(
  world: World,
  node: NodeIndex,
  words: readonly string[],
  limitUs = WAIT_US,
): OperationLine {
  return {
    text: `within ${limitText(limitUs)} ${programText(world, node)} --cluster ${words.map(quote).join(' ')}`,
    actions: [{ do: 'run', node, argv: ['redis-cli', '--cluster', ...words] }],
  };
}

/** Waits until the nodes agree on the slots, which `redis-cli --cluster` requires before a change. */
export function waitForAgreement(world: World, node: NodeIndex): OperationLine {
  const address = addressOf(world, node);
  const argv = ['redis-cli', '--cluster', 'check', address];
  return {
    text: `wait_for ${limitText(WAIT_US)} 'All 16384 slots covered' ${programText(world, node)} --cluster check ${quote(address)}`,
    actions: [{ do: 'run', node, argv, pollsForUs: WAIT_US }],
  };
}

export function waitForFailoverEnd(world: World, sentinel: NodeIndex, name: string): OperationLine {
  // The flag failover_in_progress would come last.
  const pattern = '^flags .*master(,disconnected)?$';
  return waitFor(world, [sentinel], ['SENTINEL', 'MASTER', name], { pattern });
}

export function waitForSync(world: World, replicas: readonly NodeIndex[]): OperationLine {
  return waitFor(world, replicas, INFO_REPLICATION, { pattern: 'master_link_status:up' }, SYNC_US);
}

/** A node without a writable configuration file rejects this, and keeps the change until it restarts. */
export function saveConfig(world: World, nodes: readonly NodeIndex[]): OperationLine {
  return sendTolerating(world, nodes, SAVE_CONFIG, '^ERR', 'try_saving');
}

export function sleep(seconds: number): OperationLine {
  return seconds > 0
    ? { text: `sleep ${seconds}`, actions: [{ do: 'sleep', seconds }] }
    : unshown();
}

export function comment(text: string): OperationLine {
  return scriptOnly(`# ${text}`);
}

/** A change outside Redis, which the script asks its user to make. */
export function byHand(text: string, ...actions: readonly Action[]): OperationLine {
  return { text: `by_hand ${quote(text)}`, actions };
}

export function unshown(...actions: readonly Action[]): OperationLine {
  return { text: '', actions };
}

/** A precaution for real servers, whose state may differ from the one that the plan has read. */
export function scriptOnly(line: OperationLine | string): OperationLine {
  return { text: typeof line === 'string' ? line : line.text, actions: [] };
}

export function startComment(world: World, node: NodeIndex): OperationLine {
  const address = addressOf(world, node);
  return comment(
    isSentinel(world.processes[node])
      ? `Start a Sentinel at ${address}, with a writable configuration file.`
      : `Start an empty server at ${address}, configured like the others.`,
  );
}

export function step(
  kind: StepKind,
  node: NodeIndex,
  ...lines: readonly OperationLine[]
): PlannedStep {
  return { kind, node, lines };
}
