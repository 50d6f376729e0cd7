/** Compares the twins of Helm values with what `npm run charts -- --write` measured on real servers. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  CASES,
  differences,
  RECORDINGS,
  type Measurement,
  type Recordings,
} from '../../../tools/fidelity/charts/cases.ts';
import { simulateCase } from '../../../tools/fidelity/charts/simulateCase.ts';
import { sampleOf } from '../../support/sampleOf.ts';

const recordings = JSON.parse(readFileSync(RECORDINGS, 'utf8')) as Recordings;

test.for(sampleOf(CASES, 7))('$name agrees with the chart’s own scripts', async (one) => {
  const real = recordings[one.name] as Measurement;

  expect(differences(one, real, await simulateCase(one))).toEqual([]);
});
