/** Which offered runs have a picture of what happens in them, and what decides it. */
import { fnv1a } from '../base/fnv.ts';
import { ENGINE_VERSION } from '../protocol/RunSetup.ts';
import { OFFERED } from './offered.ts';
import type { Choice } from './Scenario.ts';

export interface PicturedRun extends Choice {
  readonly name: string;
  /** A picture with the same key shows this very run. */
  readonly key: string;
}

/** The run that a scenario opens with, unless nothing happens in it by itself. */
export function picturedRuns(): readonly PicturedRun[] {
  return OFFERED.flatMap(({ scenarios }) => scenarios).flatMap(({ name, choices: [first] }) => {
    if (first === undefined || first.inputs.length === 0) return [];
    const { setup, inputs } = first;
    const key = fnv1a(JSON.stringify([ENGINE_VERSION, setup, inputs])).toString(36);
    return [{ name, key, setup, inputs }];
  });
}
