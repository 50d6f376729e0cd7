/** Tests the subject "load" of the cards and the timeline on simulated runs. */
import { beforeAll, expect, test } from 'vitest';
import { giveInput } from '../../../../../src/simulator/engine/index.ts';
import { chooseOperationSpeed } from '../../../../../src/page/store/time/operationSpeed.ts';
import { arrangeAll, shapesOf } from '../../../../../src/page/views/picture/cards/arrangeCards.ts';
import type { CardsModel } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { readCards } from '../../../../../src/page/views/picture/cards/readCards.ts';
import { AUTOMATIC } from '../../../../../src/page/views/timeline/camera.ts';
import { fitCard } from '../../../../../src/page/views/picture/cards/fitCard.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import {
  cardNamed,
  fitIn,
  modelOf,
  momentOf,
  saidBy,
  scriptedRun,
  textOf,
} from '../../../../support/cardsOf.ts';
import { LOAD_AT_S, LOAD_RUNS } from '../../../../support/loadRuns.ts';
import { ObservedRun } from '../../../../support/observedRun.ts';
import { timelineOf } from '../../../../support/overviewOf.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';

beforeAll(startWords);

function simulate(name: keyof typeof LOAD_RUNS, atS = LOAD_AT_S): ObservedRun {
  const { setup, inputs } = LOAD_RUNS[name]();
  const run = new ObservedRun({ setup });
  for (const { atUs, input } of inputs) giveInput(run.to(atUs / 1_000).world, input);
  return run.to(atS * 1_000 + 1);
}

function sharesOf({ links, names }: CardsModel): Record<string, number | undefined> {
  return Object.fromEntries(
    links.flatMap(({ kind, to, share }) => (kind === 'client' ? [[names[to], share]] : [])),
  );
}

test('the first screen shows the load only if the user or a lesson step chooses it', () => {
  const moment = momentOf(scriptedRun('', [], 4));

  expect(readCards(moment).load).toBeNull();
  expect(readCards({ ...moment, subject: 'load' }).load?.isScaleModel).toBe(false);
  const { lines } = cardNamed(readCards({ ...moment, shown: ['load'] }), 'A');
  expect(lines.slice(0, 2).map(({ kind }) => kind)).toEqual(['cpu', 'memory']);
});

test('a hot key is shown on its master, its arrow and its slots', () => {
  const model = modelOf(simulate('hotKey'));
  const { shares = [], hotspot } = model.bar.kind === 'slots' ? model.bar.columns : {};

  expect(saidBy(model, 'B').join()).toMatch(/overloaded.*key:13 gets \d+ % of its requests/);
  expect(saidBy(model, 'A').join()).not.toMatch(/overloaded|key:13/);
  expect(sharesOf(model)['B']).toBeGreaterThan(0.5);
  expect(shares.indexOf(1)).toBe(Math.floor((hotspot?.slot ?? 0) / 128));
  expect(model.clients.map(textOf).join()).toMatch(/requests\/s,.* (time out|fail)/);
});

test('an evicting master has a full bar of three parts, and counts its evicted keys', () => {
  const model = modelOf(simulate('evicting'));
  const [data = 0, buffers = 0, overhead = 0] = cardNamed(model, 'A').lines.flatMap((line) =>
    line.kind === 'memory' ? line.shares : [],
  );

  expect(data + buffers + overhead).toBeCloseTo(1, 1);
  expect(Math.min(buffers, overhead)).toBeGreaterThan(0);
  expect(saidBy(model, 'A').join()).toMatch(/of 16 MiB.*keys evicted/);
});

test('a replica shows one stale read, and has an arrow from the clients in every subject', () => {
  const moment = momentOf(simulate('staleReads'));

  expect(saidBy(readCards(moment), 'A/1').join()).toMatch(/stale reads.*key:\d+ .*write \d.*Lag/);
  expect(Object.keys(sharesOf(readCards({ ...moment, subject: 'writes' })))).toContain('A/1');
});

test('beside the side panel of a laptop, each of six thin masters shows its CPU share', () => {
  const model = modelOf(simulate('twelveNodes', 4));
  const room = { widthPx: 990, heightPx: 340, basePx: 14, leastPx: 13 };
  const { cards } = arrangeAll(shapesOf(model, fitIn()), room).layout;
  const context = { machine: null, isStaged: false, hasMeter: false };
  const badges = cards
    .filter(({ node }) => node < 6)
    .map((place) => fitCard(model.cards[place.node]!, place, context, fitIn()).badges[0]?.text);

  expect(badges).toEqual(Array(6).fill(expect.stringMatching(/\d %$|overloaded/)));
});

test('a failover takes over the cards and keeps its phases, and then the load returns', () => {
  const run = simulate('loadAndFaults');
  const timeline = () => timelineOf(run, AUTOMATIC, { hasLoad: true, look: 'lesson' });

  expect(modelOf(run).load).toBeNull();
  expect(timeline()).toMatchObject({ mode: 'failover', load: ['served'] });
  run.to(25_000);
  expect(modelOf(run).load).not.toBeNull();
  expect(timeline()).toMatchObject({ mode: 'live', load: ['served', 'latency'] });
});

test.each(['hotKey', 'full'] as const)('adding a shard plays faster in the state %s', (name) => {
  const run = simulate(name);
  for (const { input } of runOf(['6 add shard'], '').inputs) giveInput(run.world, input);

  expect(chooseOperationSpeed(run.to(7_200).summary)).toBeGreaterThan(1);
});
