/** New clients confirm what the availability observer, the headline and the timeline say. */
import { expect, test } from 'vitest';
import '../../src/engine/lua.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { FEW_NODES_MAX } from '../../src/protocol/Frame.ts';
import { SCENARIO_GROUPS } from '../../src/scenarios/scenarioGroups.ts';
import { checkAvailability, checkMoment } from '../../tools/availability/checkAvailability.ts';
import { haltSwarm } from '../../tools/simulation/haltSwarm.ts';

test.each([
  [8, 'a cluster'],
  [9, 'a Sentinel deployment'],
  [10, 'a replication tree'],
  [136, 'a replica answers reads before its master has started'],
  [438, 'a paused master redirects new keys'],
  [900_566, 'a master with a wrong address also has a stuck migration'],
  [901_038, 'only nodes that report CLUSTERDOWN know the address of a master'],
  [901_134, 'a replica has not learned of one of its master’s slots'],
  [901_350, 'the other nodes assign slots to a master with a wrong address again'],
  [1_900_774, 'the source of a migration learns the correct address of the target'],
  [1_901_371, 'a node that allows reads while the cluster is down redirects them'],
  [2_901_854, 'a replica redirects a migrating slot to a target that reports CLUSTERDOWN'],
  [3_901_957, 'a master has loaded its file, but has not yet run its first cron tick'],
  [4_901_712, 'few of twenty nodes still know the correct address of a master'],
])('random run %i: %s', (seed) => {
  const { moments } = checkAvailability(seed);

  expect(moments.flatMap(({ findings }) => findings)).toEqual([]);
  expect(moments.flatMap(({ confirmed }) => confirmed)).toContain('available');
});

const RUNS = SCENARIO_GROUPS.flatMap(({ scenarios }) => scenarios).flatMap(({ name, choices }) =>
  choices.slice(0, 1).map(({ setup, inputs }) => ({
    name,
    setup: 'processes' in setup ? setup : expandSetup(setup),
    inputs,
  })),
);

test.each(RUNS)('scenario $name', ({ setup, inputs }) => {
  // A very large cluster is checked only just after its first fault, because it is slow to simulate.
  const isLarge = setup.processes.length > FEW_NODES_MAX;
  const faultsUs = [...new Set(inputs.map(({ atUs }) => atUs))].slice(0, isLarge ? 1 : 6);
  const after = faultsUs.flatMap((atUs) =>
    isLarge ? [atUs + 300_000] : [atUs + 300_000, atUs + 2_700_000],
  );
  const moments = [...(isLarge ? [] : [500_000]), 3_000_000, ...after].toSorted((a, b) => a - b);

  const checks = [];
  for (const halt of haltSwarm({ setup, inputs }, moments)) checks.push(checkMoment(halt));

  expect(checks.flatMap(({ findings }) => findings)).toEqual([]);
  expect(checks.flatMap(({ confirmed }) => confirmed)).not.toEqual([]);
});
