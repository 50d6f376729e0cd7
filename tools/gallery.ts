/** Simulates the gallery's experiments and stores their results: `npm run gallery [NAME…]`. */
import { writeFileSync } from 'node:fs';
import {
  GALLERY_NAMES,
  galleryQuestion,
} from '../src/analysis/runs/experiments/gallery/galleryQuestions.ts';
import { packRuns } from '../src/analysis/runs/experiments/gallery/storedRuns.ts';
import { ManyRuns } from '../src/analysis/runs/experiments/ManyRuns.ts';
import { measureRuns } from '../src/analysis/runs/experiments/measureRuns.ts';
import { unwrapOrThrow } from '../src/model/formats/InputError.ts';
import { engineApi } from '../src/simulator/engine/engineApi.ts';

const FOLDER = 'src/analysis/runs/experiments/gallery/results';

async function store(names: readonly string[]): Promise<void> {
  const unknown = new Set(names).difference(new Set(GALLERY_NAMES));
  if (unknown.size > 0) throw new Error(`The gallery has only ${GALLERY_NAMES.join(', ')}.`);
  for (const name of GALLERY_NAMES.filter((one) => names.length === 0 || names.includes(one))) {
    const many = unwrapOrThrow(ManyRuns.of(galleryQuestion(name)));
    const measure = async (plan: unknown) => measureRuns(engineApi, plan);
    const failure = await many.play({ count: 1, measure }, () => undefined);
    if (failure !== null) throw new Error(failure.text);
    writeFileSync(`${FOLDER}/${name}.json`, `${JSON.stringify(packRuns(many))}\n`);
    console.log(`${name}: ${many.done} runs`);
  }
}

await store(process.argv.slice(2));
