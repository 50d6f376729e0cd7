/** Compares the cards of random runs with the servers' own answers and with the simulated network. */
import { beforeAll, expect, test } from 'vitest';
import { giveInput, inspectNode, unsafeWrites } from '../../../../../src/simulator/engine/index.ts';
import { isReachable } from '../../../../../src/simulator/engine/network/faults.ts';
import type { Card } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { wordingsOf } from '../../../../../src/page/views/picture/cards/Phrase.ts';
import {
  fitIn,
  modelOf,
  phrasesOf,
  randomRun,
  saidBy,
  scriptedRun,
} from '../../../../support/cardsOf.ts';
import { ObservedRun } from '../../../../support/observedRun.ts';
import { runOf } from '../../../../support/pairs/pairBench.ts';
import { randomScript } from '../../../../e2e/layout/randomScript.ts';
import { isUserFault } from '../../../../../src/model/protocol/isUserFault.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { sampleOf } from '../../../../support/sampleOf.ts';

beforeAll(startWords);

const SEEDS = Array.from({ length: 40 }, (_, at) => 1_001 + at);

function keysIn(info: string): number {
  return [...info.matchAll(/^db\d+:keys=(\d+)/gm)].reduce((sum, [, keys]) => sum + Number(keys), 0);
}

/** Returns the claims of a card that its node's INFO and CLUSTER NODES contradict. */
function falseClaims({ world, summary }: ObservedRun, card: Card): readonly string[] {
  const info = inspectNode(world, card.node, 'info').text;
  const table = inspectNode(world, card.node, 'clusterNodes').text.split('\n');
  const flagged = (flag: string): readonly string[] =>
    table.filter((line) => line.split(' ')[2]?.split(',').includes(flag));
  const hasFlag = (flag: string, names: unknown): boolean =>
    (names as readonly string[])
      .map((name) => summary.nodes.find((node) => node.name === name))
      .every((node) => flagged(flag).some((line) => line.includes(`${node?.ip}:${node?.port}@`)));
  const unsafe = unsafeWrites(world).filter(({ node }) => node === card.node);
  const isRunning = card.look !== 'stopped';
  return phrasesOf(card).flatMap(({ key, params: { count, name, names } }) => {
    const master = summary.nodes.find((node) => node.name === name);
    const holds: Record<string, () => boolean> = {
      'cards.role_master': () => !isRunning || info.includes('role:master'),
      'cards.role_newMaster': () => info.includes('role:master'),
      'cards.role_oldMaster': () => info.includes('role:master'),
      'cards.role_replicaOf': () => !isRunning || info.includes(`master_port:${master?.port}\n`),
      'cards.keys': () => keysIn(info) === count,
      'cards.lag': () => info.includes('master_link_status:up'),
      'cards.link_fullSync': () => info.includes('master_sync_in_progress:1'),
      'cards.lost': () => unsafe.filter(({ reason }) => reason !== null).length === count,
      'cards.atRisk': () => unsafe.filter(({ reason }) => reason === null).length === count,
      'cards.seesFail': () => hasFlag('fail', names),
      'cards.suspects': () => hasFlag('fail?', names),
      'cards.inSync': () => info.includes('master_link_status:up'),
      'cards.killed': () => info === '',
      'cards.clusterDown': () => world.servers[card.node]?.cluster?.state !== 'ok',
    };
    return holds[key]?.() === false ? `${card.name}: ${key}` : [];
  });
}

/** Counts the lost writes that a second run, which ends just before the last fault, has not lost. */
function countNewLosses(seed: number, { world, sink }: ObservedRun): number {
  const faultUs = sink.events.findLast(isUserFault)?.atUs ?? 0;
  const { settings, faults } = randomScript(seed);
  const { setup, inputs } = runOf(faults, settings, seed);
  const before = new ObservedRun({ setup });
  for (const { atUs, input } of inputs.filter((one) => one.atUs < faultUs))
    giveInput(before.to(atUs / 1_000).world, input);
  const listLost = (one: typeof world) =>
    unsafeWrites(one).flatMap(({ serial, reason }) => (reason === null ? [] : serial));
  const earlier = new Set(listLost(before.to(faultUs / 1_000).world));
  return listLost(world).filter((serial) => !earlier.has(serial)).length;
}

test.each(sampleOf(SEEDS, 10))(
  'the cards and bands of random run %i agree with its servers',
  (seed) => {
    const run = randomRun(seed);
    const { world, summary } = run;
    const { cards, bands } = modelOf(run);
    const counted = (key: string): number =>
      cards
        .flatMap(phrasesOf)
        .reduce((sum, one) => sum + (one.key === key ? Number(one.params['count']) : 0), 0);
    const hostOf = (node: number): number => world.processes[node]?.host ?? -1;
    const leaks = bands.flatMap(({ nodes }) =>
      nodes.flatMap((from) =>
        summary.nodes.filter(
          ({ index }) =>
            !nodes.includes(index) && isReachable(world, hostOf(from), hostOf(index), 'bus'),
        ),
      ),
    );

    expect(cards.flatMap((card) => falseClaims(run, card))).toEqual([]);
    expect(counted('cards.atRisk')).toBe(summary.ledger.atRisk);
    // The cards may leave the losses of earlier faults to the timeline, but no later loss.
    expect(counted('cards.lost')).toBeGreaterThanOrEqual(countNewLosses(seed, run));
    expect(counted('cards.lost')).toBeLessThanOrEqual(summary.ledger.lost);
    expect(leaks).toEqual([]);
    expect(bands.flatMap(({ nodes }) => nodes)).toHaveLength(summary.nodes.length);
    expect(
      cards.flatMap(phrasesOf).filter((one) => wordingsOf(fitIn().t, one).length === 0),
    ).toEqual([]);
  },
);

test.each([
  ['kill A', [], 'It has no data file, so its data is gone', 0],
  ['kill A', ['1 A> SAVE'], 'The snapshot on its disk is empty', 0],
  ['kill A', ['3 A> SAVE'], 'Only older data is on its disk', 1],
  ['kill A', ['5 A> SAVE'], 'Its data is on its disk', 2],
  [
    'kill A',
    ['1 A> CONFIG SET appendonly yes', '1.5 A> CONFIG REWRITE'],
    'Its data is on its disk',
    2,
  ],
  ['power off A', ['5 A> SAVE'], 'Its data is on its disk', 2],
])('after “%s” and %j, “%s” is what a restart finds', (fault, saves, claim, keys) => {
  const lines = ['2 A> SET a 1', '4 A> SET b 2', ...saves, `6 ${fault}`];
  const run = scriptedRun('mode replication; no clients', lines.toSorted(), 7);
  expect(saidBy(modelOf(run), 'A')).toContain(claim);

  giveInput(run.world, { type: 'host.powerOn', node: 0 });
  giveInput(run.world, { type: 'node.restart', node: 0, files: 'kept' });

  expect(keysIn(inspectNode(run.to(9_000).world, 0, 'info').text)).toBe(keys);
});
