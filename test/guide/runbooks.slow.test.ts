/** Simulates the runbooks on other servers and seeds, and with an operator who takes longer. */
import { describe, expect, test } from 'vitest';
import { ABORTED, judge, STRAIGHT } from '../support/runbooks/exercises.ts';
import { findRiskySteps, simulateOn } from '../support/runbooks/findRiskySteps.ts';
import { readRunbook, RUNBOOK_NAMES } from '../support/runbooks/readRunbook.ts';
import { sampleOf } from '../support/sampleOf.ts';

const SERVERS = [
  ['redis-7.0', 2],
  ['redis-8.8', 3],
  ['valkey-9.1', 4],
] as const;

describe.each(sampleOf(SERVERS, 1))('%s, seed %i', (server, seed) => {
  const begin = simulateOn(server, seed);
  const applies = (name: string): boolean => server === 'redis-7.0' || !name.startsWith('upgrade');

  for (const { name, situation, play } of [...STRAIGHT, ...ABORTED].filter((one) =>
    applies(one.name),
  ))
    test(`${name} is safe with 90 s between the steps`, async () => {
      const drill = await begin(situation);
      drill.operator.paceS = 90;
      drill.operator.patienceS = 1_000;

      await play(drill);

      expect(judge(await drill.finish(), situation)).toBe('safe');
    });

  test.each(RUNBOOK_NAMES.filter(applies))('the table of crashes in %s holds', async (name) => {
    expect(await findRiskySteps(name, begin)).toEqual(readRunbook(name).riskySteps);
  });
});
