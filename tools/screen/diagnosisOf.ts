import { diagnose } from '../../src/analysis/diagnosis/diagnose.ts';
import { finish } from '../../src/analysis/Sandbox.ts';
import { must } from '../../src/base/assert.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import type { Diagnosis } from '../../src/protocol/Diagnosis.ts';
import type { RecordedRun } from './evidence/RecordedRun.ts';

/** Returns the finished diagnosis that the page would get for a run's present. */
export function diagnosisOf({ setup, inputs, nowUs }: RecordedRun): Diagnosis {
  const results: Diagnosis[] = [];
  finish(diagnose(engineApi, { setup, inputs }, nowUs, (known) => results.push(known)));
  return must(results.at(-1), 'a diagnosis reports at least once');
}
