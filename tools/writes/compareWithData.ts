/**
 * Checks the results of `lost()` and `atRisk()` by looking for each recorded write in the nodes'
 * data.
 */
import { writeData } from '../../src/node/bridge/control/unsafeWrites.ts';
import type { World } from '../../src/simulator/engine/index.ts';
import type { LiveWorld } from '../../src/playback/host/live/LiveWorld.ts';
import type { WriteStatus } from '../../src/model/protocol/Writes.ts';
import {
  allDataSets,
  answeringMasters,
  hasTrace,
  isPresent,
  runningServers,
} from './findWrites.ts';
import type { JobCommand } from './jobs.ts';
import type { LibraryRun } from './LibraryRun.ts';
import { mayBeRetransmitted } from './mayBeRetransmitted.ts';

const STATUSES: readonly WriteStatus[] = ['safe', 'atRisk', 'lost'];

/**
 * @param depth `held` checks only where each write is stored, not whether a running node serves it;
 *   `readable` also reads every key as a client, in a deployment that has been repaired
 */
export function compareWithData(
  library: LibraryRun,
  depth: 'held' | 'readable',
): readonly string[] {
  const { live, writes } = library;
  const allowedFor = statusesByData(library, depth);

  const counts = live.engine.observers.countWrites(live.world);
  if (counts.acked !== writes.length)
    return [`${writes.length} writes were acknowledged, the ledger has ${counts.acked}`];
  const listed = listedWrites(live);
  const problems: string[] = [];
  for (const write of writes.filter(({ argv }) => argv.length > 0)) {
    const line = write.argv.join(' ');
    const { status = 'safe', reason = '' } = listed.get(line) ?? {};
    const allowed = allowedFor(write, reason === 'slotSteal');
    if (!allowed.includes(status) || reason === 'unexplained')
      problems.push(
        `${line} is ${status} ${reason}, but the stored data implies ${allowed.join(' or ')}`,
      );
  }
  // Writes from the built-in simulated clients cannot be identified individually, so only their
  // counts are compared.
  const hasSteal = (counts.lostByReason['slotSteal'] ?? 0) > 0;
  const allowed = writes.map((write) => allowedFor(write, hasSteal));
  for (const status of STATUSES) {
    const possible = allowed.filter((one) => one.includes(status));
    const least = possible.filter(({ length }) => length === 1).length;
    const most = possible.length;
    if (counts[status] < least || counts[status] > most)
      problems.push(
        `${counts[status]} are ${status}, but the stored data implies ${least} to ${most}`,
      );
  }
  return problems;
}

function listedWrites(
  live: LiveWorld,
): ReadonlyMap<string, { readonly status: WriteStatus; readonly reason: string }> {
  return new Map(
    (['atRisk', 'lost'] as const).flatMap((status) =>
      writeData(live, status).map(({ command, reason }) => [command.join(' '), { status, reason }]),
    ),
  );
}

/**
 * Returns the statuses that the engine may report for a write (such as lost or at risk) without
 * contradicting the nodes' data. `mayBeStray` means that the write's master has given up the key's
 * slot, so copies of the key in that master's replicas and files do not count.
 */
type Allowed = (write: JobCommand, mayBeStray: boolean) => readonly WriteStatus[];

function statusesByData(library: LibraryRun, depth: 'held' | 'readable'): Allowed {
  const { live, clients, writes } = library;
  const keysOf = ({ effects }: JobCommand): string[] => effects.flat().map(({ key }) => key);
  const keys = [...new Set(writes.flatMap(keysOf))];
  const masters = answeringMasters(live, clients, depth === 'readable' ? keys : []);
  const world = live.world as World;
  const anywhere = allDataSets(world);
  const running = runningServers(world);
  const workloadKeys = writes.filter(({ argv }) => argv.length === 0).flatMap(keysOf);
  // An evicted key is not a loss, and the stored data does not show why a key is absent.
  const { mayEvict } = library;
  return (write, mayBeStray) => {
    const [key = ''] = keysOf(write);
    // If the workload wrote a key twice, allow any status, because the key's value shows only the
    // last write.
    if (workloadKeys.indexOf(key) !== workloadKeys.lastIndexOf(key)) return STATUSES;
    const isEverywhere = isPresent(write, (trace) => anywhere.every((one) => hasTrace(one, trace)));
    if (mayEvict && !isEverywhere) return STATUSES;
    if (!isPresent(write, (trace) => anywhere.some((one) => hasTrace(one, trace)))) {
      const mayArrive = keysOf(write).some(
        (one) => library.isInTransit(one) || mayBeRetransmitted(world, one),
      );
      return mayArrive ? ['atRisk', 'lost'] : ['lost'];
    }
    const unsafe: readonly WriteStatus[] = mayBeStray ? ['atRisk', 'lost'] : ['atRisk'];
    if (!isPresent(write, (trace) => running.some((one) => hasTrace(one, trace)))) return unsafe;
    const isAnswered = keysOf(write).every((one) => masters.get(one)?.length);
    if (!isAnswered) return ['safe', ...unsafe];
    const isRead = isPresent(write, (trace) =>
      (masters.get(trace.key) ?? []).some((node) => hasTrace(world.servers[node], trace)),
    );
    return isRead ? ['safe'] : unsafe;
  };
}
