import { NodeField, type FrameView } from '../../protocol/Frame.ts';

/**
 * During playback, a displayed lag value is held for this long so that it can be read. The actual
 * lag can change every millisecond.
 */
const HOLD_MS = 400;

/** The replication lag in bytes that is displayed for each node of one run. */
export class HeldLag {
  #bytes = new Float64Array(0);
  #readAtMs = -Infinity;

  of(node: number): number {
    return this.#bytes[node] ?? 0;
  }

  update({ nodes }: FrameView, timeMs: number, isPlaying: boolean): void {
    const length = Math.floor(nodes.length / NodeField.size);
    if (isPlaying && timeMs - this.#readAtMs < HOLD_MS && this.#bytes.length === length) return;
    this.#bytes = Float64Array.from(
      { length },
      (_, node) => nodes[node * NodeField.size + NodeField.lagBytes] ?? 0,
    );
    this.#readAtMs = timeMs;
  }
}
