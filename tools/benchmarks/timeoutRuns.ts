import { builtInQuestion } from '../../src/analysis/experiments/builtInQuestions.ts';
import { measureRuns } from '../../src/analysis/experiments/measureRuns.ts';
import { planRuns, readChoices } from '../../src/analysis/experiments/planRuns.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import { expandSetup } from '../../src/formats/setup/expandSetup.ts';
import { DEFAULT_SETUP } from '../../src/scenarios/defaultSetup.ts';

/**
 * The runs of the built-in question on timeouts. Each call of the returned function executes the four
 * runs of the next timeout and seed, so 300 calls answer the whole question.
 */
export function timeoutRuns(): () => void {
  const read = readChoices(builtInQuestion('timeout', expandSetup(DEFAULT_SETUP), []));
  if (!read.ok) throw new Error(read.error.text);
  const choices = read.value;
  let calls = 0;
  return () => {
    const seed = 1 + Math.floor(calls / choices.length);
    const choice = choices[calls++ % choices.length];
    const runs = choice && measureRuns(engineApi, planRuns(choice, choice.cases, seed));
    if (!runs?.ok) throw new Error(`the runs of seed ${seed} failed`);
  };
}
