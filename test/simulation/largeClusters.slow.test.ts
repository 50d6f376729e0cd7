import { beforeAll, expect, test } from 'vitest';
import { checkSetup } from '../../src/formats/validation/checkSetup.ts';
import { startWords } from '../../tools/screen/startWords.ts';
import { checkRun, describeFailure } from '../../tools/simulation/checkRun.ts';
import { drawRun } from '../../tools/simulation/draw/drawRun.ts';

beforeAll(startWords);

test.each(['dozens', 'hundreds'] as const)('no checker fails on %s of nodes', (size) => {
  const plan = drawRun(1, [{ needs: [size] }]);
  const { failures, claims } = checkRun(plan);

  expect(checkSetup(plan.setup, () => null)).toMatchObject({ value: { settled: true } });
  expect(failures.map(describeFailure)).toEqual([]);
  expect(claims.get('convergence')).toBe(1);
});
