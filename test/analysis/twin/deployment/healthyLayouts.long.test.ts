/** The way in which a healthy deployment is divided into files must not give it an error. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Sources } from '../../../../src/analysis/twin/check/Sources.ts';
import { machineOf } from '../../../../src/analysis/twin/deployment/assemble/machines.ts';
import { membersIn } from '../../../../src/analysis/twin/deployment/assemble/TwinDeployment.ts';
import { readSources } from '../../../../src/node/cli/check/readSources.ts';
import { checkEnglish } from '../../../../src/text/sentences/check/checkEnglish.ts';
import { exitCodeOf } from '../../../../src/node/cli/check/exitCodeOf.ts';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../../support/folderOf.ts';
import { IS_SWEEP } from '../../../support/sampleOf.ts';
import {
  alternativeTo,
  asFilePerMachine,
  asOneFile,
  HEALTHY,
  type Files,
  type Healthy,
} from './healthyLayouts.ts';

const QUESTIONS = /^unknown(?:Machine|Override)$/;

const LAYOUTS: Record<string, (one: Healthy) => Files> = {
  'one file': asOneFile,
  'a file for each machine': asFilePerMachine,
  'one file beside an alternative': (one) => ({
    ...asOneFile(one),
    ...alternativeTo(one, `redis-${one.first}`),
  }),
  'a file for each machine beside an alternative': (one) => ({
    ...asFilePerMachine(one),
    ...alternativeTo(one, 'redis'),
  }),
};

/** Reading is a hundred times as fast as simulating, so this test tries many more deployments. */
test.each(Object.entries(LAYOUTS))(
  'a healthy deployment is read whole from %s',
  async (_, write) => {
    const property = fc.asyncProperty(HEALTHY, async (one) => {
      const { deployments } = await readSources(
        [folderOf(write(one))],
        [],
        new Sources(),
        checkEnglish(),
      );
      const machines = deployments.map(({ deployment }) => membersIn(deployment).map(machineOf));
      const whole = machines.find(({ length }) => length === 2 * one.machines);
      const problems = deployments.flatMap(({ plan }) => plan.problems);

      expect(
        problems.filter(
          ({ code, condition }) => !QUESTIONS.test(code) && condition?.isLikelyError !== false,
        ),
      ).toEqual([]);
      expect(new Set(whole).size).toBe(one.machines);
    });

    await fc.assert(property, { numRuns: IS_SWEEP ? 1_000 : 60, endOnFailure: true });
  },
);

test.each(Object.entries(LAYOUTS))(
  'a healthy deployment passes as %s',
  { timeout: 3_600_000 },
  async (_, write) => {
    const property = fc.asyncProperty(HEALTHY, async (one) => {
      const report = await runCheck([folderOf(write(one))], {});
      const whole = report.deployments.filter(({ nodes }) => nodes.length === 2 * one.machines);
      const isFalse = ({ id, severity }: (typeof report.findings)[number]) =>
        severity === 'error' ||
        /^(?:shared-volume|unknown-(?:shared-conf|master|announced))/.test(id);

      expect(report.findings.filter(isFalse)).toEqual([]);
      expect(new Set(whole[0]?.nodes.map(({ machine }) => machine)).size).toBe(one.machines);
      expect(exitCodeOf(report)).toBe(0);
    });

    await fc.assert(property, { numRuns: IS_SWEEP ? 100 : 3, endOnFailure: true });
  },
);
