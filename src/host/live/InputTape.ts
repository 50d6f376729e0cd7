/**
 * Records all inputs of a live simulation since its start, for as long as they fit into a link or a
 * file.
 */
import { INPUTS_MAX } from '../../protocol/limits.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';

/**
 * Maximum amount of recorded client data. It fits into a file even if each byte is escaped as six
 * characters.
 */
export const TAPE_BYTES_MAX = 8 * 1024 * 1024;

export class InputTape {
  /** The recorded inputs, or null once they have exceeded the size limit for a link or file. */
  inputs: TimedInput[] | null = [];
  private bytes = 0;

  add(timed: TimedInput): void {
    if (this.inputs === null) return;
    if (timed.input.type === 'outside.data') this.bytes += timed.input.bytes.length;
    if (this.inputs.length < INPUTS_MAX && this.bytes <= TAPE_BYTES_MAX) this.inputs.push(timed);
    else this.inputs = null;
  }
}
