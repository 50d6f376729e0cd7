import { expect } from 'vitest';
import { isTrue } from '../../../src/analysis/runs/claims/evaluateClaim.ts';
import type { Claim } from '../../../src/model/protocol/claims/Claim.ts';
import type { SentinelView } from '../../../src/model/protocol/sentinel/SentinelView.ts';
import type { TraceKind } from '../../../src/model/protocol/Trace.ts';
import type { TimedInput } from '../../../src/model/protocol/WorldInput.ts';
import { metricText } from '../../../src/page/site/figure/figureText.ts';
import type { PlayedStep } from '../../../src/page/site/figure/playSteps.ts';

type Measure = (steps: readonly PlayedStep[], inputs: readonly TimedInput[]) => unknown;

const factsAt = (steps: readonly PlayedStep[], at: number) => (steps.at(at) as PlayedStep).facts;

const setting =
  (name: string): Measure =>
  (steps) =>
    steps[0]?.facts.setup.config[name];
const metricAt =
  (metric: string, at: number): Measure =>
  (steps) =>
    metricText(metric, (steps[at] as PlayedStep).facts).replace(/\s/, ' ');
/** The seconds from the latest fault or command before a step to that step, rounded to a tenth. */
const sinceInput =
  (at: number): Measure =>
  (steps, inputs) => {
    const { nowUs } = factsAt(steps, at).summary;
    return (
      Math.round((nowUs - Number(inputs.findLast(({ atUs }) => atUs < nowUs)?.atUs)) / 1e5) / 10
    );
  };
const secondsBetween =
  (from: TraceKind, to: TraceKind): Measure =>
  (steps) => {
    const { events } = factsAt(steps, -1);
    const start = events.find(({ kind }) => kind === from);
    const end = events.find(({ kind, node }) => kind === to && node === start?.node);
    return Math.round((Number(end?.atUs) - Number(start?.atUs)) / 1e5) / 10;
  };
const holdsAt =
  (at: number, claim: Claim): Measure =>
  (steps) =>
    isTrue(claim, factsAt(steps, at));
const replyAt =
  (at: number): Measure =>
  (steps) =>
    factsAt(steps, at).replies.at(-1)?.text.trim();
const shardSizes: Measure = (steps) =>
  factsAt(steps, 0).summary.shards.map(({ nodes }) => nodes.length);
const sentinelsAt =
  (at: number, field: keyof SentinelView): Measure =>
  (steps) =>
    factsAt(steps, at).summary.sentinels.map((view) => view[field]);
const keysAt =
  (at: number, field: 'value' | 'cached' | 'saved'): Measure =>
  (steps) =>
    steps
      .at(at)
      ?.facts.summary.typed?.nodes.map(({ keys }) => keys.map((key) => key[field] ?? null));

/** The numbers and facts that the other captions and the chapters state about a figure as it opens. */
export const STATEMENTS: Record<
  string,
  readonly (readonly [words: string, measure: Measure, value: unknown])[]
> = {
  'memory-only': [['ten seconds ago', sinceInput(0), 10]],
  'last-snapshot': [
    ['between the two orders', metricAt('acknowledgedWrites', 0), '2'],
    ['only the first is on its disk', keysAt(0, 'saved'), [['paid', null]]],
  ],
  'process-crash': [
    ['not yet on the disk', keysAt(0, 'saved'), [['paid', null]]],
    ['has both orders', keysAt(-1, 'value'), [['paid', 'paid']]],
    ['the kernel still has the whole file', keysAt(1, 'cached'), [['paid', 'paid']]],
  ],
  'write-stream': [
    ['Both have the same data', keysAt(0, 'value'), [['paid'], ['paid']]],
    [
      'sent it on to A/1',
      keysAt(1, 'value'),
      [
        ['paid', 'paid'],
        ['paid', 'paid'],
      ],
    ],
  ],
  'full-sync': [
    ['waits five seconds', setting('repl-diskless-sync-delay'), '5'],
    [
      'about 20\u202f000 keys',
      (steps) => JSON.stringify(steps[0]?.model.cards[0]),
      expect.stringMatching(/"count":20\d{3}\b/),
    ],
  ],
  'backlog-size': [
    ['the replica gives up the connection', holdsAt(1, { event: 'repl.lost', node: 'A/1' }), true],
    ['`repl-timeout` is 3 s', setting('repl-timeout'), '3'],
    ['down for 5 s', sinceInput(1), 5],
  ],
  'replication-delay': [
    [
      'one second apart',
      (_, inputs) =>
        inputs
          .filter(({ input }) => input.type === 'console.command')
          .map(({ atUs }) => atUs / 1e6),
      [7, 8, 9],
    ],
    ['OK to three orders', metricAt('acknowledgedWrites', 0), '3'],
    ['{replication-delay.unreplicatedWrites}', metricAt('unreplicatedWrites', 0), '2'],
    ['{replication-delay.unreplicatedWrites}', metricAt('unreplicatedWrites', 1), '0'],
  ],
  'wait-command': [
    [
      'returned 0 after a second',
      (steps, inputs) => Math.floor(Number(sinceInput(-1)(steps, inputs))),
      1,
    ],
    ['A/1 does not have the order yet', keysAt(0, 'value'), [['paid'], [null]]],
    ['The order is still on A, and only there', keysAt(-1, 'value'), [['paid'], [null]]],
  ],
  'min-replicas': [['for 15 s', sinceInput(0), 15]],
  'empty-restart': [
    [
      'Both nodes have all three orders',
      keysAt(0, 'value'),
      [
        ['paid', 'paid', 'paid'],
        ['paid', 'paid', 'paid'],
      ],
    ],
    [
      'emptied A/1 too',
      keysAt(-1, 'value'),
      [
        [null, null, null],
        [null, null, null],
      ],
    ],
  ],
  'sentinel-discovery': [
    ['Three Sentinels have just started', sentinelsAt(0, 'known'), [1, 1, 1]],
    [
      'a hello on both servers, which pass it on to the other two',
      ([, step]) =>
        step?.mesh?.messages
          .flatMap(({ message: { from, to }, topic }) =>
            topic
              ? `${step.facts.summary.nodes[from]?.name}>${step.facts.summary.nodes[to]?.name}`
              : [],
          )
          .toSorted(),
      ['A/1>S2', 'A>S1', 'S3>A', 'S3>A/1'],
    ],
    ['each now knows the other two', sentinelsAt(-1, 'known'), [3, 3, 3]],
  ],
  'one-sentinel': [
    ['Three Sentinels monitor A, with a quorum of 2', sentinelsAt(0, 'quorum'), [2, 2, 2]],
    ['marks A as SDOWN', sentinelsAt(1, 'isSdown'), [true, false, false]],
    ['the timeout is 2 s', sentinelsAt(0, 'downAfterMs'), [2_000, 2_000, 2_000]],
  ],
  'ask-redirect': [
    ['Slot 10778 is migrating from B to C', replyAt(1), '(error) ASK 10778 10.0.0.3:7002'],
    [
      'Ask B for both keys',
      (_, inputs) => inputs.at(-1)?.input,
      expect.objectContaining({ argv: ['MGET', '{user:1}:name', '{user:1}:cart'] }),
    ],
    [
      'Neither node has both keys',
      (steps) => (keysAt(-1, 'value')(steps, []) as unknown[]).slice(1),
      [['3'], ['Ada']],
    ],
    [
      'The name has moved, and the cart has not',
      (steps) => (keysAt(0, 'value')(steps, []) as unknown[]).slice(1),
      [['3'], ['Ada']],
    ],
  ],
  'cluster-election': [
    ['three masters, each with one replica', shardSizes, [2, 2, 2]],
    ['agrees that A has failed', holdsAt(3, { event: 'node.fail' }), true],
    ['that timeout is 2 s', setting('cluster-node-timeout'), '2000'],
  ],
  'minority-master': [
    ['the other five nodes', shardSizes, [2, 2, 2]],
    ['For half a second', sinceInput(0), 0.5],
    ['which is 2 s in this figure', setting('cluster-node-timeout'), '2000'],
    [
      'A now rejects requests',
      ([, , step]) =>
        step && isTrue({ event: 'cluster.state', node: 'A', facts: { state: 'fail' } }, step.facts),
      true,
    ],
    [
      'The order is open again',
      (steps) => (keysAt(-1, 'value')(steps, []) as unknown[]).flat(),
      ['open', 'open'],
    ],
  ],
  'sentinel-split': [
    ['The three Sentinels', sentinelsAt(0, 'known'), [3, 3, 3]],
    ['`min-replicas-max-lag` is 3 s', setting('min-replicas-max-lag'), '3'],
    ['After 20 s', sinceInput(1), 20],
    [
      'there are two masters',
      ([, step]) => step?.model.cards.map(({ look }) => look),
      ['master', 'master'],
    ],
  ],
  'planned-stop': [
    ['one of three masters', shardSizes, [2, 2, 2]],
    ['which is 2 s in these figures', setting('cluster-node-timeout'), '2000'],
  ],
  'power-failure': [['acknowledged both orders', metricAt('acknowledgedWrites', 0), '2']],
  'sentinel-failover': [
    [
      'A quorum agrees that A is down (ODOWN)',
      sentinelsAt(2, 'isOdown'),
      expect.arrayContaining([true]),
    ],
  ],
  'sentinel-majority': [
    ['The quorum is 1, so a single Sentinel', sentinelsAt(0, 'quorum'), [1]],
    [
      'two of the three Sentinels',
      (steps) =>
        factsAt(steps, 1).summary.sentinels.map(({ votesNeeded, known }) => [votesNeeded, known]),
      [[2, 3]],
    ],
    ['only its own vote', sentinelsAt(-1, 'votes'), [1]],
  ],
  'key-slot': [
    ['Move 1000 slots to C', holdsAt(-1, { event: 'slot.migrating', times: 1_000 }), true],
    [
      'has moved to C with that slot',
      (steps) => (keysAt(-1, 'value')(steps, []) as unknown[]).at(-1),
      ['Ada'],
    ],
  ],
  'moved-redirect': [
    ['in slot 10778, which B owns', replyAt(1), '(error) MOVED 10778 10.0.0.2:7001'],
  ],
  'hash-tags': [
    ['The two names hash to different slots', replyAt(1), expect.stringContaining('CROSSSLOT')],
    ['both keys are in the same slot', replyAt(2), 'OK'],
  ],
  'more-requests': [['with three masters', metricAt('shardsWithLastCommandOk', 2), '3']],
  'hot-key': [
    [
      'is overloaded, while the other nodes are nearly idle',
      (steps) => factsAt(steps, 1).summary.load?.nodes.filter(({ cpuShare }) => cpuShare > 0.1),
      [expect.objectContaining({ isOverloaded: true })],
    ],
  ],
  'live-resharding': [
    ['all three masters', metricAt('shardsWithLastCommandOk', 0), '3'],
    [
      'Move 1000 slots to B',
      (steps) =>
        [0, -1].map((at) =>
          factsAt(steps, at)
            .summary.slots?.ranges.filter(({ owner }) => owner === 1)
            .map(({ first, last }) => [first, last]),
        ),
      [[[5_461, 10_922]], [[4_461, 10_922]]],
    ],
  ],
  'one-suspicion': [
    ['the other two', shardSizes, [1, 1, 1]],
    ['that timeout is 2 s', setting('cluster-node-timeout'), '2000'],
    [
      'C reaches both, so no two masters suspect the same node',
      (steps) =>
        factsAt(steps, -1)
          .events.filter(({ kind }) => kind === 'node.pfail')
          .map(({ node, facts }) => `${node} suspects ${facts['subject']}`)
          .toSorted(),
      ['0 suspects 1', '1 suspects 0'],
    ],
  ],
  'short-freeze': [
    [
      'for 4 s',
      (_, inputs) => inputs.map(({ atUs, input }) => [atUs / 1e6, input.type]),
      [
        [8, 'node.pause'],
        [12, 'node.resume'],
      ],
    ],
  ],
  'no-majority': [['each have a replica that is in sync', metricAt('replicasInSync', 0), '3']],
  'manual-failover': [
    ['A is now a replica', holdsAt(1, { event: 'role.replica', node: 'A' }), true],
  ],
  'rolling-restart': [
    ['the six pods', shardSizes, [2, 2, 2]],
    ['needs 6 s to start', secondsBetween('pod.removed', 'pod.started'), 6],
  ],
  'upgrade-order': [
    [
      'Both nodes run Redis 7.0',
      (steps) => factsAt(steps, 0).setup.server ?? 'redis-7.0',
      'redis-7.0',
    ],
    ['with an AOF', setting('appendonly'), 'yes'],
    [
      'Upgrade to Redis 8.8',
      (_, inputs) => inputs.at(-1)?.input,
      expect.objectContaining({ server: 'redis-8.8' }),
    ],
  ],
};
