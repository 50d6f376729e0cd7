import type { Claim } from '../../../src/model/protocol/claims/Claim.ts';
import type { ClaimMetricName } from '../../../src/model/protocol/claims/metricNames.ts';
import type { TraceKind } from '../../../src/model/protocol/Trace.ts';

const is = (metric: ClaimMetricName, atLeast: number, atMost = atLeast): Claim => ({
  metric,
  atLeast,
  atMost,
});
const lost = (least: number, most = least): Claim => is('lostWrites', least, most);
const saw = (event: TraceKind, node?: string): Claim => ({ event, ...(node && { node }) });
const never = (event: TraceKind): Claim => ({ not: { event } });
const replied = (reply: string, like: string): Claim => ({ reply, like });
const failovers = (count: number): Claim => is('completedFailovers', count);
const outage = (leastS: number, mostS: number): Claim => is('lastFailoverOutageS', leastS, mostS);
const UNDISTURBED = [never('client.failing'), lost(0)];

/** For each value of a figure's setting: words of its last caption, and what must be true for them. */
export const OUTCOMES: Record<string, readonly (readonly [caption: string, ...Claim[]])[]> = {
  'memory-only': [['The order is lost', saw('fault.restart'), lost(1)]],
  'last-snapshot': [['The second order is lost', saw('fault.restart'), lost(1)]],
  'process-crash': [['has both orders', lost(0)]],
  'power-failure': [
    ['The second order is lost', lost(1)],
    ['No order is lost', lost(0), is('acknowledgedWrites', 2)],
  ],
  'write-stream': [['rejects the write', replied('A/1', 'READONLY'), is('acknowledgedWrites', 2)]],
  'full-sync': [
    ['has loaded the snapshot', saw('repl.loaded'), is('elapsedS', 0, 1), ...UNDISTURBED],
    ['has loaded the snapshot', saw('repl.loaded'), is('elapsedS', 5, 6), ...UNDISTURBED],
  ],
  'backlog-size': [
    ['needed a full sync', saw('repl.fullresync'), never('repl.continue'), is('replicasInSync', 1)],
    ['sent only those', never('repl.fullresync'), is('partialResyncBytes', 2 ** 14, 2 ** 20)],
  ],
  'replication-delay': [
    ['none is lost', lost(0)],
    ['are lost', lost(1)],
    ['are lost', lost(2)],
    ['are lost', lost(3)],
  ],
  'wait-command': [
    ['returned 1', replied('A', '(integer) 1')],
    ['returned 0', replied('A', '(integer) 0'), lost(0)],
  ],
  'min-replicas': [
    ['replies OK', replied('A', 'OK')],
    ['rejects the write', replied('A', 'NOREPLICAS')],
  ],
  'empty-restart': [
    ['All 3 orders are lost', lost(3)],
    ['both nodes still have the orders', saw('repl.loaded'), is('replicasInSync', 1), lost(0)],
  ],
  'sentinel-discovery': [['each now knows the other two', failovers(0), ...UNDISTURBED]],
  'one-sentinel': [['no failover', failovers(0), ...UNDISTURBED]],
  'sentinel-failover': [2, 5, 10, 30].map((timeoutS) => [
    'found the new master',
    failovers(1),
    outage(timeoutS, timeoutS + 2),
  ]),
  'sentinel-majority': [
    ['is not promoted', never('repl.promoted'), is('unavailableShards', 1)],
    ['Two Sentinels are a majority. Their leader has promoted A/1', saw('repl.promoted', 'A/1')],
  ],
  'more-requests': [
    [
      'no request times out',
      is('commandsPerSecond', 6_900, 7_100),
      is('currentUnservedPercent', 0),
    ],
  ],
  'hot-key': [
    ['no longer time out', is('commandsPerSecond', 6_900, 7_100), is('currentUnservedPercent', 0)],
  ],
  'full-memory': [
    ['rejects writes with OOM', saw('client.failing'), is('evictedKeys', 0)],
    ['accepts every write', is('unservedRequests', 0), is('evictedKeys', 100, 1_000), lost(0)],
    ['rejects writes with OOM', saw('client.failing'), is('evictedKeys', 0)],
  ],
  'key-slot': [['still in the same slot', { event: 'slot.migrating', facts: { slot: 10_778 } }]],
  'moved-redirect': [
    ['returns the value', replied('A', 'MOVED 10778 10.0.0.2:7001'), replied('B', 'Ada')],
  ],
  'hash-tags': [['same slot', replied('B', 'CROSSSLOT'), replied('B', 'OK')]],
  'ask-redirect': [
    ['must retry', replied('B', 'ASK 10778 10.0.0.3:7002'), replied('B', 'TRYAGAIN')],
  ],
  'live-resharding': [
    ['no request failed', { event: 'slot.migrating', times: 1_000 }, ...UNDISTURBED],
  ],
  'one-suspicion': [
    ['No node is marked FAIL', saw('node.reported', 'C'), never('node.fail'), ...UNDISTURBED],
  ],
  'cluster-election': [
    [
      'A/1 has won 2 votes',
      saw('failover.won', 'A/1'),
      outage(2.5, 5),
      is('electionTimeS', 0, 0.01),
      is('electionDelayS', 0.5, 1),
    ],
  ],
  'short-freeze': [
    ['was elected', is('unnecessaryFailovers', 1)],
    ['was elected', is('unnecessaryFailovers', 1)],
    ['still the master', failovers(0)],
    ['still the master', failovers(0)],
  ],
  'no-majority': [
    [
      'After 30 s, no replica is elected',
      is('elapsedS', 30),
      never('failover.won'),
      is('unavailableShards', 3),
    ],
  ],
  'minority-master': [['has discarded its own data', saw('role.replica', 'A'), lost(1)]],
  // The clients write ten times a second, during a partition of 20 s.
  'sentinel-split': [
    ['writes are lost', lost(200, 400)],
    ['writes are lost', lost(20, 50)],
  ],
  'full-coverage': [
    ['stops serving all slots', is('unavailableShards', 3), never('failover.won')],
    [
      'keep serving their own',
      { not: { event: 'cluster.state', node: 'B', facts: { state: 'fail' } } },
      never('failover.won'),
    ],
  ],
  'planned-stop': [['No write is lost', saw('failover.won', 'A/1'), lost(0), outage(2, 5)]],
  'manual-failover': [
    ['No request failed', saw('failover.won', 'A/1'), saw('node.exited', 'A'), ...UNDISTURBED],
  ],
  'rolling-restart': [
    [
      'Each master caused an outage',
      saw('rollout.done'),
      failovers(3),
      { event: 'client.failing', times: 3 },
    ],
    ['no request failed', { event: 'pod.started', times: 6 }, ...UNDISTURBED],
  ],
  'upgrade-order': [
    ['could not read the newer snapshot', is('replicasInSync', 0)],
    ['is in sync', saw('repl.loaded', 'A/1'), is('replicasInSync', 1), lost(0)],
  ],
};
