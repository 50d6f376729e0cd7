/** Checks that the headline or the picture shows what a scenario's title and description promise. */
import { beforeAll, expect, test } from 'vitest';
import { factsOfSituation } from '../../../src/analysis/runs/headline/currentProblems.ts';
import { chooseHeadline } from '../../../src/analysis/runs/headline/headline.ts';
import { engineApi } from '../../../src/simulator/engine/engineApi.ts';
import type { RunSetup } from '../../../src/model/protocol/RunSetup.ts';
import { SPLIT_WRITERS } from '../../../src/content/scenarios/sentinel/replicas.ts';
import { readCards } from '../../../src/page/views/picture/cards/readCards.ts';
import { startWords } from '../../../tools/screen/startWords.ts';
import { cardNamed, modelOf, momentOf, saidBy } from '../../support/cardsOf.ts';
import { situationIn, textOf } from '../../support/headlineOf.ts';
import { scenarioRun } from '../../support/headlineRuns.ts';
import { HostBench } from '../../support/hostBench.ts';

beforeAll(startWords);

test('the endless full sync keeps restarting, and causes no outage', () => {
  const run = scenarioRun('endlessSync', 10);
  const texts = [11_250, 13_250, 15_250].map((ms) => textOf(run.to(ms)));

  for (const text of texts)
    expect(text).toMatch(/^A\/1 is not in sync.*client-output-buffer-limit/);
  expect(texts.join(' ')).toContain('A new full sync has started.');
  expect(run.summary.availability.outages).toEqual([]);
});

test.each(['endlessSync', 'slowLink', 'diskless'])(
  'in %s, the replicas have the keys of their master before the full sync',
  (name) => {
    const model = modelOf(scenarioRun(name, 4));

    for (const node of ['A', 'A/1', 'A/2'])
      expect(saidBy(model, node)).toContainEqual(expect.stringMatching(/^20\s\d{3} keys$/));
  },
);

/** The keys on the cards of A and A/1, while the console is closed. */
function seatsAt(atS: number, variant = 0) {
  const { setup, inputs } = SPLIT_WRITERS.choices[variant]!;
  const bench = new HostBench(engineApi);
  bench.get('run.open', { setup: setup as RunSetup, inputs, atUs: atS * 1_000_000 });
  bench.wait(1_000);
  const { typed } = bench.events('summary').at(-1)!;
  const moment = momentOf(scenarioRun('splitWriters', atS, variant));
  const model = readCards({
    ...moment,
    isConsoleOpen: SPLIT_WRITERS.showsKeys === true,
    summary: { ...moment.summary, ...(typed && { typed }) },
  });
  return ['A', 'A/1'].flatMap((name) =>
    cardNamed(model, name).lines.flatMap((line) => (line.kind === 'keys' ? line.keys : [])),
  );
}

test('the split brain shows both buyers of the seat, and later the buyer whose write was lost @costly', () => {
  const bob = { key: 'seat:7', value: 'Bob' };

  expect(seatsAt(17)).toMatchObject([{ key: 'seat:7', value: 'Ann' }, bob]);
  expect(seatsAt(34)).toMatchObject([{ ...bob, state: 'lost', lostValue: 'Ann' }, bob]);
  expect(seatsAt(17, 1)).toMatchObject([{ key: 'seat:7', value: null }, bob]);
});

test('the hot slot shows its load, which moves with the slot', () => {
  const hot = 'key:0 gets 100';

  expect(saidBy(modelOf(scenarioRun('hotSlot', 6)), 'A').join()).toContain(hot);
  expect(saidBy(modelOf(scenarioRun('hotSlot', 16)), 'B').join()).toContain(hot);
});

test('the headline names the hot key and the master that has it', () => {
  const facts = factsOfSituation(situationIn(scenarioRun('hotSlot', 16)));

  expect(chooseHeadline({ ...facts, wasBroken: false }).lead).toMatchObject({
    kind: 'hotspot',
    node: 1,
    hotspot: { name: 'key:0' },
  });
});

test.each([
  ['watchdogWipe', 0, 10, /^A\/1 and A\/2 were wiped by a full sync from A.* were lost\.$/],
  ['restartsEmpty', 0, 12, /^A\/1 and A\/2 were wiped by a full sync from A.* were lost\.$/],
  ['slowLink', 0, 13.25, /^Writes are available again after an outage of 3\.\d+ s/],
  ['masterauthMissing', 0, 25, /A is not in sync with A\/1: .* \(NOPERM\)\.$/],
  ['byHand', 1, 9, /^The manual failover was aborted because no replica was eligible/],
  ['newerData', 1, 15, /were lost, because the master restarted without the data\.$/],
  ['splitWriters', 0, 34, /^\d{4} acknowledged writes were lost, .* A rejects writes/],
  [
    'shrink',
    0,
    27,
    /^redis-cli stopped after migrating \d+ of 8192 slots, and D has become a replica/,
  ],
  [
    'cutAndBacklog',
    0,
    30,
    /A\/1 needed a full sync, because its offset was no longer in the backlog/,
  ],
  ['cutAndBacklog', 1, 15, /A\/1 got a partial resync/],
  ['diskless', 0, 12, /A\/1 is waiting for a full sync from A\.$/],
  ['diskless', 0, 16, /went through the disk of A, and took 6\.\d+ s\.$/],
  ['diskless', 1, 10, /was diskless, and took \d+ ms\.$/],
  ['forgotten', 0, 30, /^A has forgotten C\/1/],
  ['forgotten', 0, 80, /^A had forgotten C\/1, but gossip .* has added it back\.$/],
  ['forgotten', 1, 80, /have forgotten C\/1/],
  // A Sentinel briefly suspects A at the start, but A has not been away.
  ['shortFreeze', 0, 5, /^(?!.*came back)/],
])('the headline of %s, variant %i, at %d s', (name, variant, atS, expected) => {
  expect(textOf(scenarioRun(name, atS, variant))).toMatch(expected);
});
