/** The picture while operations add and remove nodes. */
import { beforeAll, expect, test } from 'vitest';
import { clusterStatusOf } from '../../../../../src/page/charts/large/clusterStatusOf.ts';
import { groupLargeCluster } from '../../../../../src/page/charts/large/groupLargeCluster.ts';
import { layoutLargeCluster } from '../../../../../src/page/charts/large/largeLayout.ts';
import { findPlace } from '../../../../../src/page/charts/large/findPlace.ts';
import { giveInput } from '../../../../../src/simulator/engine/index.ts';
import {
  addReplicaInputs,
  addSentinelInputs,
  addShardInputs,
  startInput,
} from '../../../../../src/model/formats/setup/operationInputs.ts';
import type { NodeSummary } from '../../../../../src/model/protocol/Summary.ts';
import type { WorldInput } from '../../../../../src/model/protocol/WorldInput.ts';
import type { CardsModel } from '../../../../../src/page/views/picture/cards/CardsModel.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import {
  modelOf,
  momentOf,
  phrasesOf,
  saidBy,
  scriptedRun,
  textOf,
} from '../../../../support/cardsOf.ts';

beforeAll(startWords);

type InputsOf = (nodes: readonly NodeSummary[]) => readonly WorldInput[];

const START_MS = 12_000;
const ONE_SERVER = 'mode replication; masters 1; replicas 0';

/** Runs an operation to its end, and reads the picture on the way. */
function operate(settings: string, inputsOf: InputsOf) {
  const run = scriptedRun(settings, [], START_MS / 1_000);
  for (const input of inputsOf(run.summary.nodes)) giveInput(run.world, input);
  const models = [modelOf(run)];
  for (let ms = 1; run.summary.operations?.[0]?.endedAtUs === -1; ms += Math.min(ms, 400))
    models.push(modelOf(run.to(START_MS + ms)));
  expect(run.summary.operations?.[0]?.state).toBe('done');
  return { run, models };
}

function warningsIn(models: readonly CardsModel[]): readonly string[] {
  const warnings = models.flatMap(({ cards }) =>
    cards.flatMap((card) =>
      phrasesOf(card)
        .filter(({ tone }) => ['warning', 'failed', 'lost', 'fact'].includes(tone))
        .map((phrase) => `${card.name}: ${textOf(phrase)}`),
    ),
  );
  return [...new Set(warnings)];
}

test.each<[string, string, InputsOf]>([
  ['a shard', '', (nodes) => addShardInputs(nodes, 1)],
  ['a replica in a cluster', '', (nodes) => addReplicaInputs(nodes, 1, true)],
  ['a first replica', ONE_SERVER, (nodes) => addReplicaInputs(nodes, 0, false)],
  ['a Sentinel', 'mode sentinel', addSentinelInputs],
])('%s joins in its final place, without a warning', (_, settings, inputsOf) => {
  const { models } = operate(settings, inputsOf);

  expect(new Set(models.map(({ bands }) => JSON.stringify(bands))).size).toBe(1);
  expect(warningsIn(models)).toEqual([]);
});

test('a shard sends its slots away without a warning, and disappears from every form of the picture', () => {
  const { run, models } = operate('masters 4', () => [
    startInput({ kind: 'remove', nodes: [0, 4] }),
  ]);
  const { setup, summary, frame } = momentOf(run);
  const cluster = groupLargeCluster(setup, summary);
  const { places } = layoutLargeCluster(cluster, 900, 500);

  expect(saidBy(models[12] as CardsModel, 'A').join('; ')).toMatch(/^Being removed; \d+ keys$/);
  expect(warningsIn(models)).toEqual([]);
  expect(modelOf(run).bands.map(({ nodes }) => nodes)).toEqual([[1, 2, 3, 5, 6, 7]]);
  expect([0, 1, 4, 7].map((node) => findPlace(places, node)?.index)).toEqual([
    undefined,
    1,
    undefined,
    7,
  ]);
  expect(clusterStatusOf(cluster, frame.nodes, summary).sites[0]?.out).toBe(0);
});
