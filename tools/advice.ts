/** `npm run advice`. docs/reference/verification.md describes the search and its flags. */
import { randomInt } from 'node:crypto';
import { DANGEROUS_STEPS, type DangerousStep } from '../src/model/protocol/DangerousStep.ts';
import { readOptions } from '../src/node/cli/arguments.mjs';
import { searchSeed } from './advice/searchSeed.ts';

const DEFAULT_SEEDS = 220;

const options = readOptions(process.argv.slice(2), {
  seeds: { kind: 'number', min: 1, max: 1e6 },
  from: { kind: 'number', min: 0, max: 4e9 },
  seed: { kind: 'number', min: 0, max: 4e9 },
  step: { kind: 'text', values: DANGEROUS_STEPS },
});
const from = Number(options['seed'] ?? options['from'] ?? randomInt(1e9));
const seeds = 'seed' in options ? 1 : Number(options['seeds'] ?? DEFAULT_SEEDS);
const onlyStep = options['step'] as DangerousStep | undefined;

let failed = 0;
console.log(`npm run advice -- --from ${from} --seeds ${seeds}`);
for (let seed = from; seed < from + seeds; seed++) {
  const { step, problems, missingPhrases, transcript } = searchSeed(seed, onlyStep);
  const faults = [...problems, ...missingPhrases.map((phrase) => `the text lacks "${phrase}"`)];
  if ('seed' in options) console.log(transcript.join('\n'));
  if (faults.length === 0) continue;
  failed++;
  console.log(`--step ${step} --seed ${seed}: ${faults.join('; ')}`);
}
console.log(`${seeds - failed} passed, ${failed} failed`);
process.exitCode = failed > 0 ? 1 : 0;
