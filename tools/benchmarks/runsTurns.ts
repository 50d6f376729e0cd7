/**
 * Executes the built-in question on timeouts for `compareScenario.ts`, which also runs this file in
 * an earlier checkout.
 */
import { builtInQuestion } from '../../src/analysis/runs/experiments/builtInQuestions.ts';
import { measureRuns } from '../../src/analysis/runs/experiments/measureRuns.ts';
import { planRuns, readChoices } from '../../src/analysis/runs/experiments/planRuns.ts';
import { must } from '../../src/model/base/assert.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import { DEFAULT_SETUP } from '../../src/model/formats/setup/defaultSetup.ts';
import { cpuMsOf, serveSteps } from './serveSteps.ts';

const question = builtInQuestion('timeout', expandSetup(DEFAULT_SETUP), []);
const choices = readChoices(question);
if (!choices.ok) throw new Error(choices.error.text);
const seeds = Number(process.argv[2]);
const plans = Array.from({ length: seeds }, (_, at) =>
  choices.value.map((deployment, choice) => ({
    choice,
    plan: planRuns(deployment, deployment.cases, question.firstSeed + at),
  })),
).flat();
/** For each timeout, the number of runs that meet each requirement. */
const within = choices.value.map(() => question.requirements.map(() => 0));

await serveSteps({
  prepare: () => plans.length,
  /** Executes the runs of the next timeout and seed. */
  turn: () =>
    cpuMsOf(() => {
      const { choice, plan } = must(plans.shift(), 'there is a plan for each turn');
      const runs = measureRuns(engineApi, plan);
      if (!runs.ok) throw new Error(runs.error.text);
      const counts = must(within[choice], 'every choice has its counts');
      for (const [at, { metric, atMost, case: inCase }] of question.requirements.entries()) {
        const run = must(runs.value[inCase ?? 0], 'every case has a run');
        const outage = run.isFailing ? Infinity : run.outageUs / 1e6;
        if (
          (metric === 'longestOutageS' ? outage : run.unnecessaryFailovers) <= (atMost ?? Infinity)
        )
          counts[at] = (counts[at] ?? 0) + 1;
      }
    }),
  /** Returns one bit for each timeout that meets the requirements. */
  digest: () =>
    within.reduce((bits, counts, choice) => {
      const holds = question.requirements.every(
        ({ percent }, at) => (counts[at] ?? 0) * 100 >= percent * seeds,
      );
      return holds ? bits | (1 << choice) : bits;
    }, 0),
});
