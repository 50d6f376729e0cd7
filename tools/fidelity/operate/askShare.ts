/**
 * How many of the operations at the slot that is on its way were sent on by ASK, in percent. The slower the machine, the
 * longer each slot takes and the more operations meet it; their share stays.
 */
import { SLOT_COUNT } from '../../../src/base/slotCount.ts';
import type { Phases } from '../Recorded.ts';
import type { ScenarioOptions } from '../ScenarioOptions.ts';

/** Clients go on for so long after the last slot has moved. */
export const AFTERWARDS_MS = 1_000;

export function withAskShare<T extends { readonly phases: Phases }>(
  run: T,
  { slots, isUniform }: Pick<ScenarioOptions, 'slots' | 'isUniform'>,
): T {
  const { ASK, ops, duration } = run.phases;
  const [asked, done, ms] = [ASK, ops, duration].map(Number) as [number, number, number];
  const meanwhile = (done * ms) / (ms + AFTERWARDS_MS);
  const atSlot = meanwhile / (isUniform ? SLOT_COUNT : slots);
  return { ...run, phases: { ...run.phases, ask_percent: Math.round((asked / atSlot) * 100) } };
}
