import { globSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import { startWords } from '../../tools/screen/startWords.ts';
import { SCOPES } from '../../tools/simulation/checkers/scopes.ts';
import { checkRun, describeFailure } from '../../tools/simulation/checkRun.ts';
import {
  type Regression,
  listUnreached,
  readRegression,
} from '../../tools/simulation/Regression.ts';

const FOLDER = new URL('regressions/', import.meta.url);

/** Replays the stored runs that once failed. Two test files share them, so that they use two cores. */
export function testRegressions(isOwn: (regression: Regression) => boolean): void {
  beforeAll(startWords);
  for (const file of globSync('**/*.json', { cwd: FOLDER }).toSorted()) {
    const regression = readRegression(new URL(file, FOLDER));
    if (!isOwn(regression)) continue;
    const mark = /^costly[/\\]/.test(file) ? ' @costly' : '';
    test(`${file}: ${regression.bug}${mark}`, () => {
      const result = checkRun(regression);

      expect(result.failures.map(describeFailure)).toEqual([]);
      expect(regression.reaches).not.toEqual([]);
      expect(listUnreached(regression, result)).toEqual([]);
    });
  }
}

export function isAboutPage({ checkers }: Regression): boolean {
  return checkers.some((name) => SCOPES[name] === SCOPES.headline);
}
