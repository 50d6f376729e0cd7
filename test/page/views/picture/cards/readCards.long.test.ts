/** Tests what the picture says at chosen moments of simulated runs. */
import { beforeAll, describe, expect, test } from 'vitest';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import type {
  CardsModel,
  CardLink,
} from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { findingsOf } from '../../../../../src/page/views/picture/cards/slotFindings.ts';
import {
  cardNamed,
  fitIn,
  modelOf,
  momentOf,
  pilesOf,
  saidBy,
  scriptedRun,
  textOf,
} from '../../../../support/cardsOf.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { arrangeAll, shapesOf } from '../../../../../src/page/views/picture/cards/arrangeCards.ts';

beforeAll(startWords);

const DELAY = '2 delay replication by 200 ms';
const SENTINEL = 'mode sentinel';
const PLAIN = 'mode replication';

const at = (atS: number, faults: readonly string[], settings = ''): CardsModel =>
  modelOf(scriptedRun(settings, faults, atS));

/** The lanes, with a dot for each column before a node. */
function lanesOf({ lanes, names }: CardsModel): string {
  return lanes
    .map(({ members }) =>
      members.map(({ node, depth }) => '.'.repeat(depth) + names[node]).join(' '),
    )
    .join(' | ');
}

function headingsOf(bands: CardsModel['bands']): readonly string[] {
  return bands.map(({ heading }) => heading.map(textOf).join(', '));
}

function linksOf({ links, names }: CardsModel, kind: CardLink['kind']): readonly string[] {
  return links
    .filter((link) => link.kind === kind)
    .map(({ from, to, state }) => `${names[from] ?? 'clients'}>${names[to] ?? 'clients'} ${state}`);
}

function ownersOf({ bar }: CardsModel): readonly string[] {
  return bar.kind === 'slots' ? bar.segments.map(({ says }) => textOf(says)) : [];
}

describe('a failover in a cluster', () => {
  const KILL = [DELAY, '4 kill A'];

  test('a healthy cluster has a lane, a client link and a slot range for each shard', () => {
    const model = at(4, []);

    expect(lanesOf(model)).toBe('A .A/1 | B .B/1 | C .C/1');
    expect(linksOf(model, 'client')).toEqual(['clients>A up', 'clients>B up', 'clients>C up']);
    expect(ownersOf(model)).toEqual(['A', 'B', 'C']);
    expect(textOf(model.bar.verdict)).toBe('All 16\u202f384 slots are served');
    expect(saidBy(model, 'B/1').join()).toMatch(/^Replica of B,\d+ keys,in sync$/);
    expect([...model.meters, ...model.cards.flatMap(({ ring }) => ring ?? [])]).toEqual([]);
  });

  test('during detection, the killed master keeps its place and the others wait for it', () => {
    const run = scriptedRun('', KILL, 5.5);
    const model = modelOf(run);
    const { lost } = run.summary.ledger;

    expect(lanesOf(model)).toBe('A .A/1 | B .B/1 | C .C/1');
    expect(saidBy(model, 'A')).toEqual([
      'Master',
      'Killed',
      'It has no data file, so its data is gone',
      `${lost} acknowledged writes are lost`,
    ]);
    expect(pilesOf(model, 'A')).toEqual([`${lost} lost`]);
    expect(cardNamed(model, 'C').ring).toMatchObject({ state: 'overdue', peer: 0 });
    expect(saidBy(model, 'C').at(-1)).toMatch(/^No reply from A for \d\.\d of 2 s$/);
    expect(linksOf(model, 'replication')[0]).toBe('A>A/1 broken');
    expect(model.clients.map(textOf)).toEqual([
      '8 clients',
      'writes to shard A fail and hold up other requests',
    ]);
    expect(ownersOf(model)).toEqual(['A is down', 'B', 'C']);
  });

  test('the votes converge on the candidate, which keeps its place when it has won', () => {
    const run = scriptedRun('', KILL, 5).until(
      ({ failovers }) => failovers[0]?.scheduledAtUs !== -1,
      9_000,
    );
    const waiting = modelOf(run.to(run.world.nowUs / 1_000 + 200));
    expect(saidBy(waiting, 'A/1')[1]).toMatch(/^election due in \d+ ms$/);
    expect(ownersOf(waiting)).toEqual(['A is down', 'B', 'C']);

    const won = modelOf(run.until(({ failovers }) => failovers[0]?.outcome === 'won', 2_000));

    expect(linksOf(won, 'vote').toSorted()).toEqual(['B>A/1 up', 'C>A/1 up']);
    expect(waiting.meters).toMatchObject([{ kind: 'votes', node: 3, count: 0, needed: 2 }]);
    expect(won.meters).toMatchObject([{ kind: 'votes', node: 3, count: 2, needed: 2 }]);
    expect(saidBy(won, 'B')).toContain('voted for A/1');
    expect(lanesOf(won)).toBe('A .A/1 | B .B/1 | C .C/1');
    expect([saidBy(won, 'A/1')[0], saidBy(won, 'A')[0]]).toEqual(['New master', 'Replaced master']);
    const later = modelOf(run.to(12_000));
    expect(linksOf(later, 'vote')).toEqual([]);
    expect(ownersOf(later)[0]).toBe('A/1, taken from A');
    expect(cardNamed(later, 'B').lines.at(-1)).toMatchObject({ phrase: { tone: 'quiet' } });
  });

  test.each(['', 'replicas 3', SENTINEL, 'masters 10; replicas 2'])(
    'with “%s”, a failover moves no node',
    (settings) => {
      const room = { widthPx: 1_366, heightPx: 375, basePx: 14, leastPx: 12 };
      const run = scriptedRun(settings, [DELAY], 11);
      const places = () =>
        arrangeAll(shapesOf(modelOf(run), fitIn()), room)
          .layout.cards.toSorted((a, b) => a.node - b.node)
          .map(({ x, y, width, height }) => [x, y, width, height].join());
      const before = places();
      run.kill(0);
      const seen = Array.from(
        { length: 24 },
        (_, step) => (run.to(11_000 + 250 * step), places().join(' ')),
      );

      expect(run.summary.failovers[0]?.outcome).toBe('won');
      expect([...new Set(seen)]).toEqual([before.join(' ')]);
    },
  );

  test('a replica that changes its master moves to that lane, and stays there after its promotion', () => {
    const run = scriptedRun('replicas 2', [], 3);
    const mover = run.summary.nodes.find(({ name }) => name === 'A/2')?.index ?? -1;
    run.type(mover, `CLUSTER REPLICATE ${run.summary.nodes[1]?.id}`).to(14_000);
    expect(lanesOf(modelOf(run))).toBe('A .A/1 | B .B/1 .B/2 .A/2 | C .C/1 .C/2');

    run.type(mover, 'CLUSTER FAILOVER').to(18_000);

    expect(lanesOf(modelOf(run))).toBe('A .A/1 | B .B/1 .B/2 .A/2 | C .C/1 .C/2');
  });

  test('only the followed shard of a deployment that is too large has cards', () => {
    const model = modelOf(scriptedRun('masters 21; replicas 2', ['3 kill H'], 3.5), 7);
    const { bar, names } = model;
    const segments = bar.kind === 'slots' ? bar.segments : [];

    expect(model.cards.map(({ name }) => name)).toEqual(['H', 'H/1', 'H/2']);
    expect(findingsOf(translatorFor('en'), segments, (node) => names[node] ?? '')).toMatchObject([
      { text: expect.stringMatching(/^Master down: H \(slots \d+–\d+\)$/) },
    ]);
  });
});

describe('network faults', () => {
  test('the side of a replaced master names it, instead of counting no masters', () => {
    expect(headingsOf(at(12, ['4 cut A from all']).bands)).toEqual([
      'Majority, 3 of 3 masters',
      'Minority, A has been replaced',
    ]);
  });

  test('a link that is about to connect is not broken, but one whose attempts fail is', () => {
    const closed = ['3.5 A> CLIENT KILL TYPE replica'];
    const waiting = at(
      6,
      ['4 kill A/1', '5 restart A/1 without files'],
      `${PLAIN}; replicas 1; repl-diskless-sync-delay 5`,
    );
    const failing = at(8, ['3 A/1> CONFIG SET masterauth old', ...closed], `${PLAIN}; replicas 1`);

    expect(linksOf(waiting, 'replication')).toEqual(['A>A/1 connecting']);
    expect(linksOf(failing, 'replication')).toEqual(['A>A/1 broken']);
  });

  test('each side of a partition is a column', () => {
    const cut = '4 cut A, B/1, C/2 from A/1, A/2, B, B/2, C, C/1';
    expect(headingsOf(at(5, [cut], 'replicas 2').bands)).toEqual([
      'Majority, 2 of 3 masters',
      'Minority, 1 of 3 masters',
    ]);

    const model = at(12, [cut], 'replicas 2');

    expect(model.bands[1]?.nodes.map((node) => model.names[node])).toEqual(['A', 'B/1', 'C/2']);
    expect(model.bands.map(({ view }) => view && textOf(view))).toEqual([
      expect.stringMatching(/sees them: 0–5460 A\/\d, /),
      'Slot owners as A sees them: 0–5460 A, 5461–10922 B, 10923–16383 C',
    ]);
    expect(saidBy(model, 'A')).toEqual(expect.arrayContaining(['Old master', 'Rejects writes']));
    expect(saidBy(model, 'B/1')).toContain('No link to its master');
    expect(ownersOf(model)[0]).toMatch(/^A\/\d and A both claim them$/);
  });

  test('a side whose masters are down has no majority', () => {
    expect(headingsOf(at(5, ['4 isolate A', '4 kill B']).bands)).toEqual([
      'No majority, 1 of 3 masters running',
      'No majority, 1 of 3 masters',
    ]);
  });

  test('the clients stand on the only side that they reach', () => {
    const model = at(5, ['4 cut A from all and clients']);

    expect(model.instances[0]?.band).toBe(0);
    expect(ownersOf(model)[0]).toBe('Clients cannot reach A');
    expect(headingsOf(model.bands)[1]).toBe('Minority, no clients, 1 of 3 masters');
    expect(linksOf(model, 'client')[0]).toBe('clients>A broken');
  });
});

describe('Sentinel and plain replication', () => {
  test('a replica that became a master is not called old before the Sentinels name it', () => {
    const promoting = at(15.2, ['12 kill A'], SENTINEL);
    expect(saidBy(promoting, 'A/1')[0]).toBe('New master, not announced yet');

    const detached = at(13, ['12 A/2> REPLICAOF NO ONE'], SENTINEL);
    expect(saidBy(detached, 'A/2')[0]).toBe('Master, but the Sentinels name another');
    expect(saidBy(detached, 'A')[0]).toBe('Master');
  });

  test('each Sentinel names its master, and never calls a silent one up', () => {
    expect(saidBy(at(12, [], SENTINEL), 'S1')).toEqual(['Sentinel', 'Master: A', 'Sees A as up']);
    expect(saidBy(at(13.5, ['12 kill A'], SENTINEL), 'S1').at(-1)).toMatch(/^No reply from A/);

    const alone = at(16, ['12 kill A', '12 kill S2', '12 kill S3'], SENTINEL);

    expect(cardNamed(alone, 'S1').ring?.state).toBe('suspected');
    expect(textOf(alone.meters[0]!.says)).toBe(
      'Sentinels that S1 knows to see A as down: 1. The quorum is 2.',
    );
    expect(linksOf(alone, 'monitor')).toEqual(['S1>A connecting']);
    expect(saidBy(alone, 'S2')).toEqual(['Sentinel', 'Killed']);
  });

  test('in a split brain, the old master has writes at risk, and each side monitors its master', () => {
    const run = scriptedRun(SENTINEL, ['12 cut A, S1 from A/1, A/2, S2, S3'], 20);
    const model = modelOf(run);

    expect(headingsOf(model.bands)).toEqual([
      'Majority, 2 of 3 Sentinels',
      'Minority, 1 of 3 Sentinels',
    ]);
    expect(saidBy(model, 'A')[0]).toBe('Old master');
    expect(saidBy(model, 'S1')).toContain('Master: A (outdated)');
    expect(textOf(model.bar.verdict)).toBe('The Sentinels disagree about the master of mymaster');
    expect(pilesOf(model, 'A')).toEqual([`${run.summary.ledger.atRisk} atRisk`]);
    expect(linksOf(model, 'monitor')).toEqual(['S1>A up', 'S2>A/1 up', 'S3>A/1 up']);
  });

  test('the clients’ lookup names the master that a Sentinel gave them', () => {
    const labelAt = (atS: number) =>
      textOf(at(atS, ['12 kill A'], SENTINEL).links.find(({ kind }) => kind === 'lookup')!.label!);

    expect(labelAt(13)).toMatch(/^Who is the master\?/);
    expect(labelAt(20)).toBe('Asked for the master → A/1');
  });

  test('the bar offers to promote a replica of a master that is down, but not during a prediction', () => {
    const run = scriptedRun(PLAIN, ['8 kill A'], 9);

    expect(at(8, [], PLAIN).bar).toMatchObject({ successor: -1 });
    expect(modelOf(run).bar).toMatchObject({ successor: 1 });
    expect(readCards({ ...momentOf(run), withheld: 'advice' }).bar).toMatchObject({
      verdict: { key: 'cards.servers' },
      successor: -1,
    });
  });

  test('a master that restarts empty says so, and keeps its pile of lost writes', () => {
    const faults = [DELAY, '8 kill A', '9 A/1> REPLICAOF NO ONE', '9 A/2> REPLICAOF NO ONE'];
    const run = scriptedRun(
      `${PLAIN}; replicas 2`,
      [...faults, '12 restart A without files'],
      12.5,
    );

    expect(pilesOf(modelOf(run), 'A')).toContain(`${run.summary.ledger.lost} lost`);
    expect(saidBy(modelOf(run), 'A')).toContain('no keys');
  });

  test('a replica of a replica follows its source', () => {
    const run = scriptedRun(PLAIN, [], 8);
    const { ip, port } = run.summary.nodes[1] ?? {};

    expect(lanesOf(modelOf(run.type(2, `REPLICAOF ${ip} ${port}`).to(9_000)))).toBe('A .A/1 ..A/2');
  });

  test('a few keys are shown with their values, except while a prediction is open', () => {
    const run = scriptedRun(
      `${PLAIN}; no clients`,
      ['8 A> SET name 小明', '8.1 A> RPUSH list a b'],
      9,
    );

    expect(cardNamed(modelOf(run), 'A/1').lines[0]).toMatchObject({
      keys: [
        { key: 'list', value: 'list (2)' },
        { key: 'name', value: '小明' },
      ],
    });
    expect(cardNamed(readCards({ ...momentOf(run), withheld: 'charts' }), 'A/1').lines).toEqual([]);
  });
});

describe('operations', () => {
  test('a resharding has an arrow from its source to its target, and the slots that will move', () => {
    const run = scriptedRun('', ['3 move slots 0-99 to B'], 3);
    const model = modelOf(run.until(({ operators }) => operators[0]?.done === 30, 2_000));

    expect(linksOf(model, 'migration')).toEqual(['A>B up']);
    expect(model.links.map(({ label }) => label?.key)).not.toContain('cards.slotsMoved');
    expect(model.bar).toMatchObject({ moving: [{ first: 30, last: 99, shard: 1 }] });
    expect(modelOf(run.to(8_000)).bar).toMatchObject({ moving: [] });
    expect(ownersOf(modelOf(run))).toEqual(['B, taken from A', 'A', 'B', 'C']);
  });

  test('a slot that was left open is on the card of its master', () => {
    const run = scriptedRun('', [], 3);
    run.type(0, `CLUSTER SETSLOT 7 MIGRATING ${run.summary.nodes[1]?.id}`).to(3_100);

    expect(saidBy(modelOf(run), 'A')).toContain('Migrating slot 7');
  });

  test('a rolling upgrade shows each node’s version and which one is next', () => {
    const run = scriptedRun('supervisor kubernetes', ['3 rolling upgrade to redis-8.8'], 12);
    const all = modelOf(run).cards.flatMap(({ name }) => saidBy(modelOf(run), name));

    expect(all).toEqual(expect.arrayContaining(['Redis 8.8', 'Redis 7.0', 'next to restart']));
  });

  test('a full sync is on the card and the link of its replica', () => {
    const faults = ['3 A> CONFIG SET rdb-key-save-delay 100000', '3 restart A/1 without files'];

    expect(saidBy(at(10, faults, PLAIN), 'A/1').join()).toMatch(/Full sync/);
    expect(at(10, faults, PLAIN).links.find(({ to }) => to === 1)?.syncShare).toBeLessThan(1);
  });
});

test('a lesson step can show the version and the memory', () => {
  const run = scriptedRun(`${PLAIN}; replicas 1`, [], 5);
  const said = saidBy(readCards({ ...momentOf(run), shown: ['version', 'memory'] }), 'A');

  expect(said).toEqual(
    expect.arrayContaining(['Redis 7.0', expect.stringMatching(/^Memory used: \d/)]),
  );
  expect(saidBy(modelOf(run), 'A').join()).not.toMatch(/Redis|Memory/);
});
