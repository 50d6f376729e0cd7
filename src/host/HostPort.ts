/**
 * The host's surroundings: a clock, a timer, a way out, and compression.
 *
 * The worker, the bridge and the tests each bring their own; the host itself runs anywhere.
 */
import type { ToPage } from '../protocol/messages.ts';
import type { Codec } from '../formats/runs/Codec.ts';

export interface HostPort {
  /** Monotonic wall clock in ms; only pacing and slice lengths depend on it, never the run. */
  nowMs(): number;
  /** Calls `turn` once after about `delayMs`; 0 = as soon as waiting messages were delivered. */
  schedule(delayMs: number, turn: () => void): void;
  /** Sends a message to the page; buffers in `transfer` change hands. */
  post(message: ToPage, transfer: readonly ArrayBuffer[]): void;
  readonly codec: Codec;
  /** Gives the engine Lua; absent = it has it from the start. */
  readonly fetchLua?: (done: (isThere: boolean) => void) => void;
}
