/** Everything that a live world was given since its start, as long as a link or a file could hold it. */
import { INPUTS_MAX } from '../../protocol/limits.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';

/** A file has room for these bytes even if each is written as six characters. */
export const TAPE_BYTES_MAX = 8 * 1024 * 1024;

export class InputTape {
  /** Null: there was too much. */
  inputs: TimedInput[] | null = [];
  private bytes = 0;

  add(timed: TimedInput): void {
    if (this.inputs === null) return;
    if (timed.input.type === 'outside.data') this.bytes += timed.input.bytes.length;
    if (this.inputs.length < INPUTS_MAX && this.bytes <= TAPE_BYTES_MAX) this.inputs.push(timed);
    else this.inputs = null;
  }
}
