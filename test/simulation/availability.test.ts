/** New clients confirm what the availability observer, the headline and the timeline say. */
import { expect, test } from 'vitest';
import '../../src/engine/lua.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { FEW_NODES_MAX } from '../../src/protocol/Frame.ts';
import { SCENARIO_GROUPS } from '../../src/scenarios/scenarioGroups.ts';
import { checkAvailability, checkMoment } from '../../tools/availability/checkAvailability.ts';
import { haltSwarm } from '../../tools/simulation/haltSwarm.ts';

/**
 * One cluster, one Sentinel deployment and one replication tree, each on another server. In run 136, a
 * replica answers reads before its master has started. In run 438, a paused master redirects new keys.
 */
test.each([8, 9, 10, 136, 438])('random run %i', (seed) => {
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
  for (const halt of haltSwarm({ setup, inputs }, moments)) checks.push(checkMoment(setup, halt));

  expect(checks.flatMap(({ findings }) => findings)).toEqual([]);
  expect(checks.flatMap(({ confirmed }) => confirmed)).not.toEqual([]);
});
