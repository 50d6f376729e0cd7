/** Executes the published runbooks in the simulation. See docs/reference/runbook-tests.md. */
import { expect, test } from 'vitest';
import { ABORTED, judge, PROTECTIONS, STRAIGHT } from '../../support/runbooks/exercises.ts';
import { findRiskySteps, simulateOn } from '../../support/runbooks/findRiskySteps.ts';
import { readRunbook, RUNBOOK_NAMES } from '../../support/runbooks/readRunbook.ts';

const begin = simulateOn('redis-7.0');

for (const { name, situation, play, verdict } of [...STRAIGHT, ...ABORTED, ...PROTECTIONS])
  test(`${name}: ${verdict}`, async () => {
    const drill = await begin(situation);

    await play(drill);

    expect(judge(await drill.finish(), situation)).toBe(verdict);
  });

test.each(RUNBOOK_NAMES)(
  '%s names the steps after which a crash loses writes @costly',
  async (name) => {
    expect(await findRiskySteps(name, begin)).toEqual(readRunbook(name).riskySteps);
  },
);
