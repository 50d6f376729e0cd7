import { expect, test } from 'vitest';
import { findEffects } from '../../../../../src/analysis/runs/experiments/factors/findEffects.ts';
import { readSweep } from '../../../../../src/analysis/runs/experiments/factors/readSweep.ts';
import { ManyRuns } from '../../../../../src/analysis/runs/experiments/ManyRuns.ts';
import { withFactors } from '../../../../../src/model/formats/questions/factors.ts';
import { answered, questionOf, valueOf } from '../../../../support/manyRuns.ts';

const SEEDS = 10;
const VALUES = ['64', '128', '256'];

test('at most ten of 100 experiments claim an effect of a setting that has none', async ({
  annotate,
}) => {
  const settings = 'clients 1; rate 2; reads 0';
  const factors = [{ setting: 'slowlog-max-len', values: VALUES }];
  const question = withFactors(questionOf({ settings, seeds: SEEDS }), factors);
  const kinds: string[] = [];
  for (let experiment = 0; experiment < 100; experiment++) {
    const many = valueOf(ManyRuns.of(question));
    // With the same seeds, the points would be identical, so each point gets seeds of its own.
    for (const [choice, text] of question.choices.entries()) {
      const firstSeed = 1 + (experiment * VALUES.length + choice) * SEEDS;
      const point = await answered({ settings, choices: [text], seeds: SEEDS, firstSeed });
      for (const { seed, runs } of point.many.batches())
        many.add({ choice, seed: 1 + seed - firstSeed, runs });
    }
    const sweep = readSweep(many, 0, 'longestOutageS');
    kinds.push(...(sweep ? findEffects(sweep) : []).map(({ effect }) => effect.kind));
  }

  const claims = kinds.filter((kind) => !['none', 'typical', 'moreSeeds'].includes(kind));
  await annotate(`${claims.length} of ${kinds.length} experiments claimed an effect`);
  expect(kinds).toHaveLength(100);
  expect(claims.length).toBeLessThanOrEqual(10);
}, 900_000);
