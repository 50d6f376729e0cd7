import { expect, test } from 'vitest';
import { galleryQuestion } from '../../../../src/analysis/runs/experiments/gallery/galleryQuestions.ts';
import { answered } from '../../../support/manyRuns.ts';

const RUNS = 900;

test('a second failure stops five shards exactly if it hits the first one’s shard, in 1 of 9 runs', async () => {
  const question = { ...galleryQuestion('secondFailure'), choices: ['masters 5'], seeds: RUNS };
  const { many } = await answered(question);
  const { processes = [] } = many.choices[0]?.setup ?? {};

  const stopped = many.played(0, 0).filter(({ seed, metrics }) => {
    const [first, second] = many
      .faultsOf(0, 0, seed)
      .map(({ input }) => 'node' in input && processes[input.node]?.shard);
    expect(metrics.isFailing, `seed ${seed}`).toBe(first === second);
    return metrics.isFailing;
  });

  expect(Math.abs(stopped.length - RUNS / 9)).toBeLessThan(1.96 * Math.sqrt((RUNS * 8) / 81));
}, 1_200_000);
