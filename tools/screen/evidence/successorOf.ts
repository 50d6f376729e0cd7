import type { RecordedRun } from './RecordedRun.ts';

/**
 * Returns the replica that takes a master's place if nothing else happens, or -1. A promotion does
 * not count after `untilUs` or after a supervisor has restarted a node, because no claim covers that.
 */
export function successorOf(run: RecordedRun, master: number, untilUs = Infinity): number {
  const { now } = run;
  const events = run.future;
  const restartUs = events.find(({ kind }) => kind === 'fault.restart')?.atUs ?? Infinity;
  const isOwn = (node: number): boolean =>
    now.sentinels.length > 0
      ? now.homeOf(node) === now.homeOf(master)
      : now.masterOf(node) === master;
  const promotion = events.find(
    ({ kind, node, facts, atUs }) =>
      atUs < Math.min(untilUs, restartUs) &&
      (now.isCluster
        ? kind === 'failover.won' && facts['master'] === master
        : kind === 'role.master' && isOwn(node)),
  );
  return promotion?.node ?? -1;
}
