/** For each answer: words of its captions, and what must be true of the run whenever a caption has them. */
import { logged } from '../../../src/content/guide/figureSteps.ts';
import {
  count,
  happened,
  holds,
  masters,
  metric,
  not,
  oneOverloaded,
  replied,
  sentinels,
  shards,
  stores,
  type Fact,
} from './answerFacts.ts';

type Sentence = readonly [words: string, ...facts: Fact[]];

const SERVING = metric('unavailableShards', 0);
const FAILING = metric('unavailableShards', 1);
const NO_FAILURE = not(happened('client.failing'));
const LOST = metric('lostWrites', 1, Infinity);
const NONE_LOST = metric('lostWrites', 0);
const IN_SYNC = metric('replicasInSync', 1);
const IDLE = metric('currentUnservedPercent', 0);
const PARTIAL: Fact[] = [happened('repl.continue'), count('repl.fullresync', 0), IN_SYNC];
const FULL: Fact[] = [count('repl.fullresync', 1), happened('repl.loaded', 'A/1'), IN_SYNC];
const SYNCING: Fact[] = [count('repl.fullresync', 1), not(happened('repl.loaded'))];
const CRASHED: Sentence = ['A has crashed', masters()];
const MONITORED: Sentence = [
  'with a quorum of 2',
  sentinels(3, (one) => one.quorum === 2),
  masters('A'),
];
const logs = (event: string): Fact => holds(logged(event));
const after = (seconds: number): Fact => metric('elapsedS', seconds, seconds + 3);
const setting =
  (name: string, value: string): Fact =>
  ({ setup }) =>
    setup.config[name] === value;
const lagging =
  (name: string): Fact =>
  ({ summary }) =>
    summary.nodeFaults.some(
      ({ type, node }) => type === 'replica.slow' && summary.nodes[node]?.name === name,
    );
const DISCONNECTION: Sentence[] = [
  ['Each square is a write', IN_SYNC],
  ['down for 5 s', metric('elapsedS', 5), not(IN_SYNC)],
];

export const SENTENCES: Readonly<Record<string, readonly Sentence[]>> = {
  consistency: [
    ['does not have yet', masters('A'), NONE_LOST, SERVING],
    CRASHED,
    ['Yes. A replied OK', LOST, masters('A/1')],
  ],
  'master-crash': [
    ['There is no Sentinel', sentinels(0), IN_SYNC, SERVING],
    ['the writes fail', masters(), FAILING],
    ['No. A minute later', after(60), masters(), FAILING],
  ],
  'replication-lag': [
    ['a stock of 9', stores('A', '9'), stores('A/1', '9')],
    ['without waiting', replied('A', 'OK'), stores('A', '8'), stores('A/1', '9')],
    ['has not reached', stores('A/1', '9')],
    ['has reached', stores('A/1', '8')],
    ['returned the old 9', replied('A/1', '"9"')],
    ['returned 8', replied('A/1', '"8"')],
  ],
  'empty-master': [
    ['all three orders', stores('A', 'paid paid paid'), stores('A/1', 'paid paid paid')],
    ['still has the orders', masters(), stores('A/1', 'paid paid paid')],
    ['has loaded its AOF', masters('A'), stores('A', 'paid paid paid')],
    ['with no data', masters('A'), stores('A', ''), stores('A/1', 'paid paid paid')],
    ['orders survived', ...FULL, NONE_LOST],
    ['erased A/1 too', ...FULL, stores('A/1', ''), metric('lostWrites', 3)],
  ],
  'how-replication-works': [
    ['about to start', masters('A'), not(IN_SYNC)],
    ['sends a snapshot', ...SYNCING],
    ['has loaded', happened('repl.loaded', 'A/1')],
    ['one snapshot', ...FULL],
  ],
  'periodic-sync': [
    ['about to connect', not(IN_SYNC)],
    ['needs a full sync', ...SYNCING],
    ['is in sync', ...FULL],
    ['No. In two more minutes', after(120), ...FULL],
  ],
  psync: [
    ...DISCONNECTION,
    ['down for 20 s', metric('elapsedS', 20), not(IN_SYNC)],
    ['still in the backlog', ...PARTIAL],
    ['all its data again', ...FULL],
  ],
  'backlog-and-buffer': [...DISCONNECTION, ['sent only those', ...PARTIAL], ['too small', ...FULL]],

  'what-is-sentinel': [
    ['three Sentinels', sentinels(3), SERVING],
    ['waits for its timeout', masters(), not(logs('+sdown'))],
    ['elected a leader', logs('+odown'), logs('+elected-leader')],
    ['Writes resumed', masters('A/1'), SERVING],
  ],
  'sdown-and-odown': [
    MONITORED,
    ['stopped replying', masters(), sentinels(0, (one) => one.isSdown)],
    ['The first timeout', sentinels(1, (one) => one.isSdown), not(logs('+odown'))],
    ['a quorum agrees', logs('+odown'), logs('+try-failover')],
  ],
  'one-sentinel': [
    MONITORED,
    ['A is running', masters('A'), logs('+sdown')],
    ['S1 alone', sentinels(1, (one) => one.isSdown), not(logs('+try-failover')), masters('A')],
    ['It took two', logs('+odown'), happened('repl.promoted', 'A/1')],
  ],
  'sentinel-leader': [
    ['about to detect', masters(), not(logs('+sdown'))],
    ['asks the others', logs('+odown'), logs('+try-failover')],
    [
      'votes once',
      holds({ ...logged('+vote-for-leader'), times: 3 }),
      not(holds({ ...logged('+vote-for-leader'), times: 4 })),
    ],
    ['has promoted A/1', logs('+elected-leader'), masters('A/1')],
  ],
  'sentinel-raft': [
    CRASHED,
    ['has elected', logs('+elected-leader')],
    ['no longer reach', ({ summary }) => summary.faults.length === 2, not(logs('+selected-slave'))],
    ['promoted A/1 alone', ({ summary }) => summary.faults.length === 2, masters('A/1')],
  ],
  'three-sentinels': [
    ['2 Sentinels', sentinels(2)],
    ['3 Sentinels', sentinels(3)],
    [
      'A and S1 have crashed',
      masters(),
      ({ summary: { sentinels: views, nodes } }) =>
        !views.some((one) => one.isRunning && nodes[one.node]?.name === 'S1'),
    ],
    ['is not a majority', sentinels(1), logs('+odown'), masters(), FAILING],
    ['are a majority', sentinels(2), masters('A/1'), SERVING],
  ],
  'replica-selection': [
    ['A/1 lags', lagging('A/1'), not(lagging('A/2'))],
    CRASHED,
    ['A/2 wins', masters('A/2'), NONE_LOST],
    ['chose A/1', masters('A/1'), LOST],
  ],
  'master-discovery': [
    ['straight to A', masters('A'), SERVING],
    ['A has crashed', masters(), FAILING],
    ['keep trying A', masters('A/1'), FAILING],
    ['now write to A/1', masters('A/1'), SERVING],
  ],
  'old-master': [
    ['promoted A/1', masters('A/1')],
    ['starts as a master', masters('A', 'A/1')],
    ['becomes a replica', logs('+convert-to-slave'), masters('A/1'), IN_SYNC],
  ],
  'split-brain': [
    ['Two clients', masters('A'), ({ summary }) => summary.clients.instances?.length === 2],
    ['A partition separates', masters('A'), not(IN_SYNC)],
    ['Both accept writes', masters('A', 'A/1'), SERVING],
    ['A discarded', masters('A/1'), LOST],
  ],
  'limit-split-brain': [
    ['Two clients', masters('A'), SERVING],
    ['Both accept writes', ({ summary }) => summary.ownership[0]?.claimants.length === 2, SERVING],
    ['has rejected writes', holds({ event: 'client.failing', facts: { error: 'NOREPLICAS' } })],
    ['still accepts', SERVING],
    // The isolated client writes four times a second, for 10 s or until A becomes a replica.
    ['only limits the loss', metric('lostWrites', 36, 48)],
    ['throughout', metric('lostWrites', 120, 170)],
  ],

  'hash-slots': [
    ['The masters divide', shards(3)],
    [
      'slot 10778',
      stores('B', 'Ada'),
      ({ summary }) => summary.typed?.commands[0]?.target?.slot === 10_778,
    ],
    ['selects a slot', stores('A', 'Alan'), stores('B', 'Ada'), stores('C', 'Grace')],
  ],
  forwarding: [
    ['B owns', stores('B', 'Ada')],
    ['replies MOVED', replied('A', 'MOVED 10778 10.0.0.2:7001')],
    ['ask B itself', replied('B', 'Ada')],
  ],
  'moved-or-ask': [
    [
      'One of its two keys',
      metric('migratingSlots', 1),
      ({ summary }) => summary.openSlots[0]?.slot === 10_778,
    ],
    ['names B', replied('C', 'MOVED 10778 10.0.0.2:7001')],
    ['replies ASK', replied('B', 'ASK 10778 10.0.0.3:7002')],
    ['only one request', replied('C', 'Ada')],
  ],
  'hash-tags': [
    ['wants to store', stores('B', '')],
    ['rejects', replied('B', 'CROSSSLOT')],
    ['Yes, if', replied('B', 'OK'), stores('B', 'Ada 3')],
  ],
  'consistent-hashing': [
    ['belongs to B', stores('B', 'Ada')],
    ['An operator moves', metric('runningOperatorJobs', 1)],
    ['moved that slot to C', stores('B', ''), stores('C', 'Ada')],
  ],
  'slots-per-node': [
    ['3 masters owns about 5461', shards(3)],
    ['each master owns 2048', shards(8)],
    ['20 masters', shards(20), metric('slotsPerMaster', 780, 820)],
  ],
  resharding: [
    ['has no slots yet', SERVING, not(happened('slot.migrating'))],
    ['from A to D', happened('slot.migrating', 'A'), happened('slot.importing', 'D')],
    [
      'no request failed',
      NO_FAILURE,
      metric('movedRedirects', 1, Infinity),
      metric('migratingSlots', 0),
    ],
  ],
  'sentinel-or-cluster': [
    ['Both deployments', metric('mastersWithoutFailover', 0)],
    [
      'The first key',
      ({ summary }) =>
        summary.typed?.nodes.filter(({ keys }) => keys.some(({ value }) => value)).length === 2,
    ],
    ['Cluster divides', stores('A', 'Alan'), stores('B', 'Ada'), stores('C', 'Grace')],
    ['one master holds', stores('A', 'Ada Alan Grace')],
  ],

  'cluster-failover': [
    ['three masters', shards(3, 2)],
    ['wait', masters(), not(happened('node.pfail'))],
    ['as FAIL', happened('node.fail'), happened('failover.started', 'A/1')],
    ['Writes resumed', masters('A/1'), SERVING],
  ],
  'three-masters': [
    ['has 2 masters', shards(2, 2)],
    ['has 3 masters', shards(3, 2)],
    ['the first node suspects', count('node.pfail', 1)],
    ['is not elected', masters(), not(happened('node.fail'))],
    ['have elected A/1', masters('A/1'), metric('electionVotes', 2)],
  ],
  'cluster-priority': [
    ['it lags behind', lagging('A/2')],
    CRASHED,
    ['A/1 was elected', masters('A/1'), NONE_LOST],
  ],
  'full-coverage': [
    ['a third', shards(3, 2), SERVING],
    ['has detected', masters(), not(happened('node.pfail'))],
    [
      'reject all requests',
      metric('unavailableShards', 3),
      setting('cluster-require-full-coverage', 'yes'),
    ],
    ['keep serving', FAILING],
  ],
  gossip: [
    ['A knows no other node', not(happened('node.handshakeDone', 'A'))],
    ['to meet B', replied('A', 'OK')],
    ['A heartbeat', happened('node.handshakeDone', 'A')],
    [
      'now knows C',
      ({ summary: { formation } }) => formation?.members.length === 3 && formation.isGossipDone,
    ],
  ],

  'rdb-or-aof': [
    ['is on its disk', stores('A', 'paid', 'saved')],
    ['only in memory', stores('A', 'paid paid'), stores('A', 'paid', 'saved')],
    ['has appended', stores('A', 'paid paid', 'saved')],
    CRASHED,
    ['both orders are back', stores('A', 'paid paid'), NONE_LOST],
    ['later order is lost', stores('A', 'paid'), holds({ lostWrite: 'SET order:2 paid' })],
  ],
  appendfsync: [
    ['three orders. The last', stores('A', 'paid paid paid')],
    ['lost power', masters()],
    ['no order is lost', stores('A', 'paid paid paid'), NONE_LOST],
    ['the last order', stores('A', 'paid paid'), holds({ lostWrite: 'SET order:3 paid' })],
    ['all three orders', masters('A'), stores('A', ''), metric('lostWrites', 3)],
  ],
  bgsave: [
    ['A serves', SERVING],
    ['requests time out', FAILING],
    ['has forked', replied('A', 'Background saving started'), SERVING],
    ['the clients waited', replied('A', 'OK'), happened('client.recovered')],
    ['no request failed', NO_FAILURE],
  ],

  eviction: [
    ['has room', SERVING, metric('evictedKeys', 0)],
    ['fills up', NO_FAILURE, metric('evictedKeys', 0)],
    [
      'with OOM',
      holds({ event: 'client.failing', facts: { error: 'OOM' } }),
      metric('evictedKeys', 0),
    ],
    ['has evicted', NO_FAILURE, metric('evictedKeys', 1, Infinity)],
  ],
  'hot-key': [
    ['Most requests', IDLE],
    [
      'goes to one master',
      ({ summary }) => summary.load.nodes.filter(({ cpuShare }) => cpuShare > 0.3).length === 1,
    ],
    ['is overloaded', oneOverloaded],
  ],
  'read-from-replicas': [
    [
      'every request to the master',
      IDLE,
      ({ summary }) => summary.load.nodes[1]?.readsPerSecond === 0,
    ],
    ['have overloaded A', oneOverloaded],
    [
      'both nodes',
      IDLE,
      ({ summary }) => summary.load.nodes.every((one) => one.readsPerSecond > 1_000),
    ],
  ],
  expiry: [
    ['expires in 2 s', stores('A', 'Ada'), stores('A/1', 'Ada')],
    ['still stores it', stores('A', ''), stores('A/1', 'Ada')],
    ['as if', replied('A/1', 'nil')],
    ['replicates the deletion', stores('A/1', ''), IN_SYNC],
  ],
};
