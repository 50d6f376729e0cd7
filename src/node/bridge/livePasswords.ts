/** Hides the passwords of a live simulation in the texts that the bridge returns or prints. */
import {
  findPasswords,
  passwordHider,
  type KnownPasswords,
} from '../../model/formats/secrets/KnownPasswords.ts';
import { Placeholders } from '../../model/formats/secrets/Placeholders.ts';
import type { LiveWorld } from '../../playback/host/live/LiveWorld.ts';
import type { WorkloadRecorder } from '../../playback/host/live/WorkloadRecorder.ts';
import { NODE_STRINGS } from '../../text/sentences/nodeEnglish.ts';

/** A password that is also a word of these sentences is hidden only by its position. */
export const VOCABULARY = JSON.stringify(NODE_STRINGS);

const found = new WeakMap<LiveWorld, { inputCount: number; passwords: KnownPasswords }>();

export function passwordsOf(live: LiveWorld): KnownPasswords {
  const { setup, tape } = live;
  const inputs = tape.recorded;
  let known = found.get(live);
  if (known?.inputCount !== inputs.length) {
    known = { inputCount: inputs.length, passwords: findPasswords({ setup, inputs }, VOCABULARY) };
    found.set(live, known);
  }
  return known.passwords;
}

export function hiderOf(live: LiveWorld): (text: string) => string {
  return passwordHider(passwordsOf(live), VOCABULARY);
}

export function writeWorkload(
  live: LiveWorld,
  recorder: WorkloadRecorder,
): ReturnType<WorkloadRecorder['write']> {
  const placeholders = new Placeholders(passwordsOf(live));
  placeholders.inData({ setup: live.setup, inputs: live.tape.recorded });
  return recorder.write((argv) => placeholders.inCommand(argv));
}
