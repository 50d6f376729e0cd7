import { beforeAll, describe, expect, test } from 'vitest';
import { readDocuments } from '../../scripts/siteDocuments.mjs';
import { isTrue } from '../../src/analysis/claims/evaluateClaim.ts';
import { readLesson } from '../../src/formats/lessons/readLesson.ts';
import { FIGURES } from '../../src/guide/chapters.ts';
import { firstStepOf, settingOf } from '../../src/guide/figureSteps.ts';
import type { Claim } from '../../src/protocol/claims/Claim.ts';
import type { ClaimMetricName } from '../../src/protocol/claims/metricNames.table.ts';
import type { TraceKind } from '../../src/protocol/Trace.ts';
import { FigureLink } from '../../src/site/figure/FigureLink.ts';
import { captionOf, metricText } from '../../src/site/figure/figureText.ts';
import { prepareCards } from '../../src/site/figure/prepareCards.ts';
import { chooseRooms, fitsIn } from '../../tools/build/site/chooseRooms.ts';
import { localPort } from '../../tools/build/site/localPort.ts';
import { playFigure, type PlayedStep } from '../../tools/build/site/playFigure.ts';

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
const OUTCOMES: Record<string, readonly (readonly [caption: string, ...Claim[]])[]> = {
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
    ['still have the orders', saw('repl.loaded'), lost(0)],
  ],
  'one-sentinel': [['no failover', failovers(0), ...UNDISTURBED]],
  'sentinel-failover': [2, 5, 10, 30].map((timeoutS) => [
    'found the new master',
    failovers(1),
    outage(timeoutS, timeoutS + 2),
  ]),
  'sentinel-majority': [
    ['is not promoted', never('repl.promoted'), is('unavailableShards', 1)],
    ['has promoted A/1', saw('repl.promoted', 'A/1')],
  ],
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

type Measure = (steps: readonly PlayedStep[]) => unknown;

const setting =
  (name: string): Measure =>
  (steps) =>
    steps[0]?.facts.setup.config[name];
const secondsAt =
  (at: number): Measure =>
  (steps) =>
    Number(steps[at]?.facts.summary.nowUs) / 1e6;
const metricAt =
  (metric: string, at: number): Measure =>
  (steps) =>
    metricText(metric, (steps[at] as PlayedStep).facts).replace(/\s/, ' ');
const sinceInput =
  (at: number, inputS: number): Measure =>
  (steps) =>
    Number(secondsAt(at)(steps)) - inputS;
const keysAt =
  (at: number, field: 'value' | 'cached' | 'saved'): Measure =>
  (steps) =>
    steps
      .at(at)
      ?.facts.summary.typed?.nodes.map(({ keys }) => keys.map((key) => key[field] ?? null));

/** The numbers and facts that the other captions and the chapters state about a figure as it opens. */
const STATEMENTS: Record<
  string,
  readonly (readonly [words: string, measure: Measure, value: unknown])[]
> = {
  'memory-only': [['ten seconds ago', sinceInput(0, 3), 10]],
  'last-snapshot': [['only the first is on its disk', keysAt(0, 'saved'), [['paid', null]]]],
  'process-crash': [
    ['not yet on the disk', keysAt(0, 'saved'), [['paid', null]]],
    ['has both orders', keysAt(-1, 'value'), [['paid', 'paid']]],
    ['the kernel still has the whole file', keysAt(1, 'cached'), [['paid', 'paid']]],
  ],
  'write-stream': [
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
      'about 20,000 keys',
      (steps) => JSON.stringify(steps[0]?.model.cards[0]),
      expect.stringMatching(/"count":20\d{3}\b/),
    ],
  ],
  'backlog-size': [
    ['`repl-timeout` is 3 s', setting('repl-timeout'), '3'],
    ['down for 5 s', sinceInput(1, 6), 5],
  ],
  'replication-delay': [
    ['OK to three orders', metricAt('acknowledgedWrites', 0), '3'],
    ['{replication-delay.unreplicatedWrites}', metricAt('unreplicatedWrites', 0), '2'],
    ['{replication-delay.unreplicatedWrites}', metricAt('unreplicatedWrites', 1), '0'],
  ],
  'wait-command': [
    ['The order is still on A, and only there', keysAt(-1, 'value'), [['paid'], [null]]],
  ],
  'min-replicas': [['for 15 s', sinceInput(0, 5), 15]],
  'empty-restart': [
    [
      'emptied A/1 too',
      keysAt(-1, 'value'),
      [
        [null, null, null],
        [null, null, null],
      ],
    ],
  ],
  'one-sentinel': [
    ['the timeout is 2 s', (steps) => Math.floor(Number(sinceInput(1, 8)(steps))), 2],
  ],
  'ask-redirect': [
    [
      'The name has moved, and the cart has not',
      (steps) => (keysAt(0, 'value')(steps) as unknown[]).slice(1),
      [[null, '3'], ['Ada']],
    ],
  ],
  'cluster-election': [['that timeout is 2 s', setting('cluster-node-timeout'), '2000']],
  'minority-master': [
    ['For half a second', sinceInput(0, 8), 0.5],
    ['which is 2 s in this figure', setting('cluster-node-timeout'), '2000'],
    [
      'A now rejects requests',
      ([, , step]) =>
        step && isTrue({ event: 'cluster.state', node: 'A', facts: { state: 'fail' } }, step.facts),
      true,
    ],
    [
      'The order is open again',
      (steps) => (keysAt(-1, 'value')(steps) as unknown[]).flat(),
      ['open', 'open'],
    ],
  ],
  'sentinel-split': [
    ['`min-replicas-max-lag` is 3 s', setting('min-replicas-max-lag'), '3'],
    ['After 20 s', sinceInput(1, 8), 20],
    [
      'there are two masters',
      ([, step]) => step?.model.cards.map(({ look }) => look),
      ['master', 'master'],
    ],
  ],
  'planned-stop': [['which is 2 s in these figures', setting('cluster-node-timeout'), '2000']],
};

const CHAPTERS_TEXT = [...readDocuments()]
  .flatMap(([path, text]) => (path.startsWith('guide/en') ? text : []))
  .join();

describe.each(FIGURES.map((figure) => [figure.name, figure] as const))(
  'the figure %s',
  (name, figure) => {
    const { values = [null], initial = 0 } = settingOf(figure) ?? {};
    const plays: (readonly PlayedStep[])[] = [];
    beforeAll(async () => {
      await prepareCards('en');
      for (const value of values.keys()) plays.push((await playFigure(figure, value)).steps);
    });

    test('is a valid lesson file, with one button at a time', () => {
      expect(readLesson(JSON.stringify({ version: 2, ...figure }))).toMatchObject({ name });
      for (const { actions = [] } of figure.steps.slice(firstStepOf(figure)))
        expect(actions.length).toBeLessThan(2);
    });

    test('ends as its caption says, with every value of its setting', () => {
      const ends = plays.map((steps) => steps.at(-1) as PlayedStep);

      expect(OUTCOMES[name]).toHaveLength(values.length);
      for (const [at, { state, facts }] of ends.entries()) {
        const [caption = '', ...claims] = OUTCOMES[name]?.[at] ?? [];
        expect(captionOf(state.lesson, 'en')).toContain(caption);
        expect(claims.filter((claim) => !isTrue(claim, facts))).toEqual([]);
      }
      expect(isTrue(figure.goal as Claim, (ends[initial] as PlayedStep).facts)).toBe(true);
    });

    test.each(STATEMENTS[name] ?? [])('supports the words “%s”', (words, measure, value) => {
      expect(CHAPTERS_TEXT + JSON.stringify(figure.steps)).toContain(words);
      expect(measure(plays[initial] ?? [])).toEqual(value);
    });

    test('shows every step at the moment of its caption, with known metrics and room for its cards', () => {
      for (const language of ['en', 'zh'] as const) {
        const rooms = chooseRooms(plays[initial]?.map(({ model }) => model) ?? [], language);
        for (const steps of plays) {
          expect(steps).toHaveLength(figure.steps.length - firstStepOf(figure));
          for (const { state, facts, model } of steps) {
            expect(facts.summary.nowUs).toBe(state.lesson.facts.summary.nowUs);
            expect(captionOf(state.lesson, language)).not.toMatch(/^$|[–{]/);
            expect([
              fitsIn(rooms.wide, model, language),
              fitsIn(rooms.narrow, model, language),
            ]).toEqual([true, true]);
          }
        }
      }
    });

    test('links the playground to the same state', async () => {
      const { state, facts } = (plays[initial] ?? []).at(-1) as PlayedStep;

      const { nowUs, shared } = await new FigureLink(localPort(), () => {}).ask('run.openLink', {
        link: state.link,
      });

      expect([nowUs, shared?.isSameState]).toEqual([facts.summary.nowUs, true]);
    });
  },
);
