/**
 * Ends a standard fault. No time is skipped, so two steps that only wait are shortened: Sentinel
 * takes about 10 s to reconfigure an old master, and a master waits 5 s before a full sync. A
 * slow repair leaves the first step to Sentinel, so that clients can reach the old master meanwhile.
 */
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import {
  DISCONNECT_CLIENTS,
  replicateFrom,
  SAVE_CONFIG,
} from '../../../model/protocol/runbookCommands.ts';
import type { ProcedureOperator } from '../procedures/ProcedureOperator.ts';
import { findSuccessor } from './failoverState.ts';
import type { Injection } from './StandardFault.ts';

const SETTLE_S = 30;
/** Each question to the master is an input of the replay, so the master is asked only when all else has settled. */
const POLL_US = 40_000;
const SYNC_DELAY = 'repl-diskless-sync-delay';

/**
 * @param undo makes the victim available again
 * @param isAborted ends the wait for the deployment to settle
 * @returns a sentence if the deployment did not settle
 */
export async function repair(
  injection: Injection,
  undo: () => Promise<void>,
  isAborted?: () => boolean,
): Promise<readonly string[]> {
  const { operator, victim } = injection;
  const { tap, act } = operator.context;
  const successor = act((live) => findSuccessor(live, injection));
  // Whether a client reached the old master before it was demoted would depend on the machine's speed.
  tap.hold();
  try {
    await undo();
    await operator.until((live) => live.nodes()[victim]?.isLoading !== true, 'no data was loaded');
    const waitsForSentinel = injection.isRepairSlow && operator.sentinels.length > 0;
    if (successor !== null && !operator.isCluster && !waitsForSentinel)
      await demote(operator, victim, successor);
  } finally {
    tap.release();
  }
  const master = successor ?? victim;
  const setting = await operator.ask(master, 'CONFIG', 'GET', SYNC_DELAY);
  const delay = Array.isArray(setting) ? String(setting[1]) : null;
  if (delay !== null) await operator.ask(master, 'CONFIG', 'SET', SYNC_DELAY, 0);
  const remarks = await settle(operator, master, isAborted);
  if (delay !== null) await operator.ask(master, 'CONFIG', 'SET', SYNC_DELAY, delay);
  return remarks;
}

/** @returns a sentence if the deployment did not settle */
export async function settle(
  operator: ProcedureOperator,
  master: number,
  isAborted: () => boolean = () => false,
): Promise<readonly string[]> {
  const { act, fastForward } = operator.context;
  const endUs = act(({ nowUs }) => nowUs) + SETTLE_S * SECOND_US;
  for (;;) {
    const leftUs = Math.max(0, endUs - act(({ nowUs }) => nowUs));
    await fastForward(leftUs, (live) => isAborted() || live.whyUnsettled() === null);
    const reason =
      (await findMissingReplicas(operator, master)) ?? act((live) => live.whyUnsettled());
    if (reason === null || isAborted()) return [];
    if (act(({ nowUs }) => nowUs) >= endUs)
      return [`The deployment did not settle within ${SETTLE_S} s: ${reason}.`];
    await fastForward(POLL_US, isAborted);
  }
}

/**
 * Asks the master itself, because its replicas report their link as up until they notice a restart,
 * and because `min-replicas-to-write` counts a replica only after its first acknowledgement.
 */
async function findMissingReplicas(
  operator: ProcedureOperator,
  master: number,
): Promise<string | null> {
  const info = await operator.ask(master, 'INFO', 'replication');
  if (typeof info !== 'string' || !info.includes('role:master')) return null;
  const online = info.match(/state=online/g)?.length ?? 0;
  const good = Number(/min_slaves_good_slaves:(\d+)/.exec(info)?.[1] ?? online);
  const isComplete = Math.min(online, good) >= operator.replicasOf(master).length;
  return isComplete ? null : `a replica of ${operator.statusOf(master).port} is not online`;
}

/** Sends the commands that a Sentinel sends to an old master that has returned. */
async function demote(operator: ProcedureOperator, node: number, master: number): Promise<void> {
  const { ip, port } = operator.cardOf(master);
  const disconnectSubscribers = DISCONNECT_CLIENTS.with(-1, 'pubsub');
  for (const argv of [
    replicateFrom(ip, port),
    SAVE_CONFIG,
    DISCONNECT_CLIENTS,
    disconnectSubscribers,
  ])
    await operator.ask(node, ...argv);
}
