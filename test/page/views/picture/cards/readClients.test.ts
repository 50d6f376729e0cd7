import { beforeAll, expect, test } from 'vitest';
import { CONSOLE_END, instanceEnd } from '../../../../../src/page/charts/cards/clientEnds.ts';
import { moveToSide } from '../../../../../src/page/charts/cards/moveToSide.ts';
import { engineApi } from '../../../../../src/simulator/engine/engineApi.ts';
import { CLIENT_END } from '../../../../../src/model/protocol/Frame.ts';
import type { CardsModel } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { ApplicationRun, applicationSetup } from '../../../../support/ApplicationRun.ts';
import { cardNamed, modelOf, momentOf, scriptedRun, textOf } from '../../../../support/cardsOf.ts';
import { HostBench } from '../../../../support/hostBench.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';

beforeAll(startWords);

function arrowsOf({ links, names }: CardsModel, end: number): readonly string[] {
  return links.filter(({ from }) => from === end).map(({ to, state }) => `${names[to]} ${state}`);
}

test('each instance stands on its side, and its arrows obey the partition', () => {
  const model = modelOf(scriptedRun('instances 2', ['3 cut A, client 1 from all'], 3.5));

  expect(model.instances.map(({ band }) => band)).toEqual([0, 1]);
  expect(arrowsOf(model, instanceEnd(0))).toEqual(['A up', 'B broken', 'C broken']);
  expect(arrowsOf(model, instanceEnd(1))).toEqual(['A broken', 'B up', 'C up']);
  expect(textOf(model.bar.verdict)).toMatch(/^All .* slots are served/);
});

test('an instance keeps its side when a node moves, and can be moved itself', () => {
  const run = scriptedRun('instances 3', ['1 cut A, client 1 from all, client 2'], 1);
  const bandsAfter = (end: number, target: number): readonly number[] => {
    const sides = modelOf(run).bands.map(({ nodes }) => nodes);
    for (const input of moveToSide(run.summary, sides, [end], target)) run.give(input);
    return modelOf(run).instances.map(({ band }) => band);
  };

  expect(bandsAfter(1, 0)).toEqual([0, 1, -1]);
  expect(bandsAfter(instanceEnd(2), 0)).toEqual([0, 1, 0]);
  expect(bandsAfter(instanceEnd(0), -1)).toEqual([-1, 0, 1]);
});

test('a typed key shows its slot, its redirection, and its value on the master first', () => {
  const lines = ['2 delay replication by 500 ms', '3 A> -c SET user:1 x'];
  const bench = new HostBench(engineApi);
  bench.get('run.open', { ...runOf(lines), atUs: 3_200_000 });
  bench.wait(500);
  const moment = {
    ...momentOf(scriptedRun('', lines, 3.2)),
    summary: bench.events('summary').at(-1)!,
  };
  const model = readCards({ ...moment, isConsoleOpen: true, canSend: true });

  expect(model.you?.command?.argv[0]).toBe('SET');
  expect(textOf(model.keySlot!.says)).toBe('“user:1” hashes to slot 10778, which B owns');
  expect(model.piles.map(({ followed }) => followed)).toEqual([null, 'SET user:1 x', null]);
  expect(arrowsOf(model, CONSOLE_END)).toEqual(['B up']);
  expect(model.links.find(({ kind }) => kind === 'redirect')?.from).toBe(0);
  expect(cardNamed(model, 'B').lines[0]).toMatchObject({ keys: [{ value: 'x' }] });
  expect(cardNamed(model, 'B/1').lines[0]).toMatchObject({ keys: [{ value: null }] });
  expect(readCards(moment).keySlot).toBeNull();
});

test('an application has its outcomes on its card, and arrows only to the nodes that it uses', () => {
  const source = `async function request(redis) { return (await redis.incr('user:1')) > 2 ? 'sold out' : 'sold'; }`;
  const model = modelOf(new ApplicationRun(applicationSetup(source)).play(3_000));

  expect(model.clients.map(textOf).join()).toMatch(/^Application,2 sold,\d+ sold out,\d+ errors?$/);
  expect(arrowsOf(model, CLIENT_END)).toEqual(['B up']);
});

test('the clients have no rate until a full second has had replies', () => {
  const moment = momentOf(scriptedRun('', [], 3));
  const { summary } = moment;
  const started = { ...summary, clients: { ...summary.clients, okPerSecond: 0 } };

  expect(readCards(moment).clients).toHaveLength(2);
  expect(readCards({ ...moment, summary: started }).clients).toHaveLength(1);
});
