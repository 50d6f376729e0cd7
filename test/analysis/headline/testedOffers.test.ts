/** The headline offers a repair only with the result of its what-if simulation. */
import { expect, test } from 'vitest';
import { testedOffers } from '../../../src/analysis/headline/findings.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import type { CountedSetup } from '../../../src/protocol/CountedSetup.ts';
import type { WorldInput } from '../../../src/protocol/WorldInput.ts';
import { DEFAULT_SETUP } from '../../../src/scenarios/defaultSetup.ts';
import { STANDALONE_SETUP } from '../../../src/scenarios/watched.ts';
import { Scene } from '../../../tools/sentences/Scene.ts';
import { haltSwarm } from '../../../tools/simulation/haltSwarm.ts';
import { partition } from '../../support/overviewOf.ts';

/** Gives the inputs at 3 s, and returns the scene at `atS`. */
function sceneOf(counted: CountedSetup, given: readonly WorldInput[], atS: number): Scene {
  const setup = expandSetup({ ...counted, workload: { ...counted.workload, clients: 1 } });
  const inputs = given.map((input) => ({ atUs: 3_000_000, input }));
  const [halt] = haltSwarm({ setup, inputs }, [atS * 1_000_000]);
  return new Scene(setup, halt!);
}

test('healing a partition is not offered before its test, and then has its cost', () => {
  const scene = sceneOf(DEFAULT_SETUP, [partition([0])], 9);
  const heal = { action: 'heal', node: -1 };
  const diagnosis = scene.diagnosis();
  const running = { ...diagnosis, trials: [], repairs: [], isComplete: false };

  for (const known of [null, running])
    expect(testedOffers(scene.headline, known)).toEqual({
      best: null,
      repairs: [],
      pending: [heal],
    });
  expect(testedOffers(scene.headline, diagnosis)).toMatchObject({
    best: null,
    repairs: [{ offer: heal, trial: { keepsData: false, newlyLost: scene.summary.ledger.atRisk } }],
  });
});

test('after a promotion by hand, REPLICAOF is recommended, and a restart is known to split the shard', () => {
  const argv = ['REPLICAOF', 'NO', 'ONE'];
  const promote = { type: 'console.command', console: 0, node: 1, argv, follow: false } as const;
  const scene = sceneOf(STANDALONE_SETUP, [{ type: 'node.kill', node: 0 }, promote], 6);

  expect(testedOffers(scene.headline, scene.diagnosis())).toMatchObject({
    best: { remedy: { kind: 'command', line: expect.stringMatching(/^REPLICAOF /), nodes: [2] } },
    repairs: [
      { offer: { action: 'restart', node: 0 }, trial: { addsMaster: true, keepsData: false } },
    ],
  });
});

test('restarting a replica is offered once it has been tested', () => {
  const scene = sceneOf(DEFAULT_SETUP, [{ type: 'node.kill', node: 3 }], 6);

  expect(testedOffers(scene.headline, scene.diagnosis()).repairs).toMatchObject([
    { offer: { action: 'restart', node: 3 }, trial: { keepsData: true } },
  ]);
});
