/**
 * Executes the built-in question on timeouts for `compareScenario.ts`, which also runs this file in
 * an earlier checkout.
 */
import { createHash } from 'node:crypto';
import { builtInQuestion } from '../../src/analysis/experiments/builtInQuestions.ts';
import { measureRuns } from '../../src/analysis/experiments/measureRuns.ts';
import { planRuns, readChoices } from '../../src/analysis/experiments/planRuns.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { DEFAULT_SETUP } from '../../src/scenarios/defaultSetup.ts';
import { cpuMsOf, serveSteps } from './serveSteps.ts';

const question = builtInQuestion('timeout', expandSetup(DEFAULT_SETUP), []);
const choices = readChoices(question);
if (!choices.ok) throw new Error(choices.error.text);
const plans = Array.from({ length: Number(process.argv[2]) }, (_, at) =>
  choices.value.map((choice) => planRuns(choice, choice.cases, question.firstSeed + at)),
).flat();
const history = createHash('sha256');

await serveSteps({
  prepare: () => plans.length,
  /** Executes the runs of the next timeout and seed. */
  turn: () =>
    cpuMsOf(() => {
      const runs = measureRuns(engineApi, plans.shift());
      if (!runs.ok) throw new Error(runs.error.text);
      for (const { errors, redirects, latencyUs, slowestUs } of runs.value)
        history.update(`${errors} ${redirects} ${latencyUs} ${slowestUs} `);
    }),
  /** Returns a hash of what the clients saw. Releases define the other metrics differently. */
  digest: () => history.digest().readUIntBE(0, 6),
});
