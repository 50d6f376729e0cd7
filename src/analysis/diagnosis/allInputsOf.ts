import type { RemedyResult } from '../../protocol/Diagnosis.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';

/** The inputs of both steps of a remedy. */
export function allInputsOf({
  inputs,
  secondStep,
}: Pick<RemedyResult, 'inputs' | 'secondStep'>): readonly WorldInput[] {
  return [...inputs, ...(secondStep?.inputs ?? [])];
}
