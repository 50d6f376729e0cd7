/** Tests the shapes that explain a run without text: the lanes' looks, the clients' map, the bars and the timers. */
import { beforeAll, expect, test } from 'vitest';
import type { CardsModel } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { cardNamed, modelOf, saidBy, scriptedRun } from '../../../../support/cardsOf.ts';

beforeAll(startWords);

const at = (atS: number, faults: readonly string[], settings = ''): CardsModel =>
  modelOf(scriptedRun(settings, faults, atS));

const statesOf = ({ lanes }: CardsModel): string =>
  lanes.map(({ states }) => states.join('/')).join(' ');

function mapOf({ instances, names }: CardsModel, instance = 0): string {
  return instances[instance]!.map!.map(
    ({ node, isStale }) => names[node] + (isStale ? ' (stale)' : ''),
  ).join(', ');
}

function barsOf(model: CardsModel, name: string) {
  return cardNamed(model, name).lines.find((line) => line.kind === 'bars')!;
}

test('a lane is hatched without a running master, and grey while its master rejects writes', () => {
  const run = scriptedRun('', ['4 kill A'], 4.5);
  expect(statesOf(modelOf(run))).toBe('noMaster served served');

  run.until(({ failovers }) => failovers[0]?.scheduledAtUs !== -1, 9_000);
  const down = modelOf(run.to(run.world.nowUs / 1_000 + 200));

  expect(statesOf(down)).toBe('noMaster rejecting rejecting');
  expect(down.cards.flatMap(({ name, refusal }) => (refusal ? name : []))).toEqual(['B', 'C']);
  expect(statesOf(modelOf(run.to(12_000)))).toBe('served served served');
});

test('each side of a partition has its own lanes, its own map and its master’s epoch', () => {
  const model = at(12, ['4 isolate site 1'], 'replicas 2; sites 3; client-sites 1 2');
  const winner = model.cards.find(
    ({ shard, look, name }) => shard === 0 && look === 'master' && name !== 'A',
  )!;
  const epochOf = (name: string) => Number(/epoch (\d+)/.exec(saidBy(model, name).join())?.[1]);

  expect(statesOf(model)).toBe('rejecting/served noMaster/served noMaster/served');
  expect(model.bands.map(({ voters }) => voters?.have)).toEqual([0, 3]);
  expect([mapOf(model, 0), mapOf(model, 1)]).toEqual(['A (stale), B, C', `${winner.name}, B, C`]);
  expect(model.instances.map(({ count, band }) => [count, band])).toEqual([
    [8, 0],
    [8, 1],
  ]);
  expect(epochOf(winner.name)).toBeGreaterThan(epochOf('A'));
});

test('the clients’ line reaches a new master only once their map names it', () => {
  const run = scriptedRun('', ['4 kill A'], 5).until(
    ({ failovers }) => failovers[0]?.outcome === 'won',
    9_000,
  );
  const targetsOf = ({ links, names }: CardsModel) =>
    links.flatMap(({ kind, to }) => (kind === 'client' ? names[to] : []));
  const won = modelOf(run);
  const later = modelOf(run.to(12_000));

  expect([mapOf(won), targetsOf(won)]).toEqual(['A (stale), B, C', ['A', 'B', 'C']]);
  expect([mapOf(later), targetsOf(later)]).toEqual(['A/1, B, C', ['B', 'C', 'A/1']]);
});

test('a server that has no slots has an idle lane', () => {
  expect(statesOf(at(3.2, ['3 add shard']))).toBe('served served served idle');
});

test('a replica’s last bars are hollow while it lags, and an old master’s are at risk', () => {
  const lagging = at(8, ['2 delay replication by 500 ms']);
  const { solid, hollow } = barsOf(lagging, 'A/1');

  expect(hollow).toBeGreaterThan(0);
  expect(solid + hollow).toBe(barsOf(lagging, 'A').solid);
  expect(barsOf(at(8, []), 'A/1').hollow).toBe(0);
  expect(barsOf(at(12, ['4 cut A from all']), 'A').atRisk).toBeGreaterThan(0);
});

test.each([
  ['an AOF', 'appendonly yes; appendfsync always', []],
  ['a snapshot', '', ['5.9 A> SAVE']],
])('a stopped node shows the keys in %s', (_, settings, saves) => {
  const before = scriptedRun(settings, saves, 6);
  const after = modelOf(scriptedRun(settings, [...saves, '6 kill A'], 6.01));

  expect(barsOf(after, 'A').solid).toBe(barsOf(modelOf(before), 'A').solid);
  expect(barsOf(after, 'A').solid).toBeGreaterThan(0);
});

test('a stopped node without files has no bars', () => {
  expect(barsOf(at(5, ['4 kill A']), 'A').solid).toBe(0);
});

test('only the voters have timers, and none has one during the election', () => {
  const run = scriptedRun('', ['4 kill A'], 5.5);
  const timed = () => modelOf(run).cards.flatMap(({ name, ring }) => (ring ? name : []));
  expect(timed()).toEqual(['B', 'C']);

  run
    .until(({ failovers }) => failovers[0]?.scheduledAtUs !== -1, 9_000)
    .to(run.world.nowUs / 1_000 + 200);

  expect(timed()).toEqual([]);
});

test('a cut that makes no sides is marked on its link, in its direction', () => {
  const { links, names } = at(4.5, ['4 cut A from B one way']);

  expect(
    links.flatMap(({ from, to, isCut }) => (isCut ? `${names[from]}>${names[to]}` : [])),
  ).toEqual(['A>B']);
});

test('a master that keeps its clients waiting has a sign in its grey lane', () => {
  const model = at(4.5, ['4 A> CLIENT PAUSE 5000 WRITE']);

  expect(statesOf(model)).toBe('rejecting served served');
  expect(cardNamed(model, 'A').refusal?.key).toBe('cards.acceptsNoWrites');
});
