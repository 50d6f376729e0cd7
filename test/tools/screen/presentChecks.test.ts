/** The headline and EXPLAIN state the present first, in random runs and in the built-in scenarios. */
import { expect, test } from 'vitest';
import { NO_HEADLINE } from '../../../src/analysis/headline/headline.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import { SCENARIO_GROUPS } from '../../../src/scenarios/scenarioGroups.ts';
import type { World } from '../../../src/engine/index.ts';
import { checkPresent } from '../../../tools/screen/headline/presentChecks.ts';
import { readHeadline } from '../../../tools/screen/headline/readHeadline.ts';
import { drawHeadlineRun } from '../../../tools/simulation/drawHeadlineRun.ts';
import type { Swarm } from '../../../tools/simulation/drawSwarm.ts';
import { drawMoments, haltSwarm } from '../../../tools/simulation/haltSwarm.ts';
import { ObservedRun } from '../../support/observedRun.ts';

type Run = Pick<Swarm, 'setup' | 'inputs'>;

function mistakesIn(run: Run, moments: readonly number[]): readonly string[] {
  const mistakes: string[] = [];
  for (const halt of haltSwarm(run, moments)) {
    const mistake = checkPresent(
      readHeadline({ world: halt.world as World, events: halt.events, inputs: halt.given }),
    );
    if (mistake !== null) mistakes.push(`${halt.world.nowUs}: ${mistake}`);
  }
  return mistakes;
}

/** These seeds cover every kind of random run but the replication stress runs, which are slow. */
test.each([1, 2, 3, 5, 6])('random run %i', (seed) => {
  const swarm = drawHeadlineRun(seed);

  expect(mistakesIn(swarm, drawMoments(swarm, 30).slice(0, 12))).toEqual([]);
});

const NODES_MAX = 12;
const AFTER_INPUT_US = [300_000, 2_700_000];
const END_US = 16_000_000;

/** The first variant of each small scripted scenario. It is the one that fails, if any does. */
const RUNS = SCENARIO_GROUPS.flatMap(({ scenarios }) => scenarios).flatMap(({ name, choices }) =>
  choices.slice(0, 1).flatMap(({ setup: given, inputs }) => {
    const setup = 'processes' in given ? given : expandSetup(given);
    return setup.processes.length > NODES_MAX || inputs.length === 0 ? [] : { name, setup, inputs };
  }),
);

test.each(RUNS)('scenario $name', ({ setup, inputs }) => {
  const moments = inputs.flatMap(({ atUs }) => AFTER_INPUT_US.map((afterUs) => atUs + afterUs));
  const chosen = [...new Set([500_000, ...moments])].filter((atUs) => atUs < END_US);
  // One client keeps the test fast. `npm run sim -- --words` uses the full workloads.
  const workload = { ...setup.workload, clients: Math.min(1, setup.workload.clients) };

  expect(
    mistakesIn(
      { setup: { ...setup, workload }, inputs },
      chosen.toSorted((a, b) => a - b),
    ),
  ).toEqual([]);
});

test('a headline that hides an outage is detected', () => {
  const { world, sink } = new ObservedRun().to(3_000).kill(0).to(3_500);
  const shown = readHeadline({ world, events: sink.events, inputs: [] });

  expect(checkPresent(shown)).toBeNull();
  expect(checkPresent({ ...shown, headline: { ...NO_HEADLINE, lead: { kind: 'allUp' } } })).toMatch(
    /^headline does not begin with the outage/,
  );
});
