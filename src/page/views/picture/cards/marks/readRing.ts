/** The mark on a node that waits for a peer, suspects it, or knows that it has failed. */
import { SECOND_US } from '../../../../../model/base/timeUnits.ts';
import type { TimeoutMark } from '../../../../../model/protocol/Marks.ts';
import type { CardsMoment } from '../CardsMoment.ts';
import { say, type Phrase } from '../Phrase.ts';
import type { RingModel } from './MarkModels.ts';

/** A ring fills in this many steps, each of which renders its card. */
export const RING_STEPS = 12;

/**
 * Whether a node's timeout matters in the present phase: a voter's until the failure is agreed, and a
 * replica's if no voter watches its master. A lesson step that names `opinions` shows every node's.
 */
export function isActing(moment: CardsMoment, node: number): boolean {
  const mark = moment.timeoutOf(node);
  if (mark === undefined || !moment.showsOpinionOf(node)) return false;
  if (moment.isStaged) return true;
  if (mark.setting === 'repl-timeout') return !moment.isCluster && moment.sentinels.length === 0;
  if (moment.isCluster) return moment.owners.has(node) && mark.state !== 'failed';
  return !moment.marks.meters.some(({ kind, about }) => kind === 'votes' && about === mark.peer);
}

/** @param isShown whether the node shows its opinions */
export function readRing(
  moment: CardsMoment,
  node: number,
  isShown = moment.showsOpinionOf(node),
): RingModel | null {
  const mark = moment.timeoutOf(node);
  if (mark === undefined || !isShown || isSettled(moment, mark)) return null;
  const { state, peer, waitedUs, timeoutUs } = mark;
  const filled =
    state === 'overdue' ? Math.floor((RING_STEPS * waitedUs) / timeoutUs) / RING_STEPS : 1;
  return { state, peer, filled, says: describeTimeout(moment, mark) };
}

/** Every Cluster node flags a stopped node for good, which matters only while that node owns slots. */
function isSettled(moment: CardsMoment, { state, peer, setting }: TimeoutMark): boolean {
  const isFlagged = setting === 'cluster-node-timeout' && state === 'failed';
  return isFlagged && !moment.owners.has(peer) && !moment.isRunning(peer);
}

export function describeTimeout(moment: CardsMoment, mark: TimeoutMark): Phrase {
  const { state, peer, setting, waitedUs, timeoutUs } = mark;
  const name = moment.nameOf(peer);
  if (peer < 0 && setting === 'down-after-milliseconds')
    return say(state === 'overdue' ? 'cards.monitorsUnknown' : 'cards.unknownDown', 'warning');
  if (state === 'overdue') {
    const times = { past: (waitedUs / SECOND_US).toFixed(1), all: timeoutUs / SECOND_US };
    return say(setting === 'repl-timeout' ? 'cards.silent' : 'cards.waits', 'quiet', {
      name,
      ...times,
    });
  }
  if (setting === 'down-after-milliseconds')
    return say(state === 'failed' ? 'cards.odown' : 'cards.sdown', 'warning', { name });
  return say(state === 'failed' ? 'cards.seesFail' : 'cards.suspects', 'warning', {
    names: [name],
  });
}
