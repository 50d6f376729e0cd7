/**
 * Holds the newest frame, which is the binary snapshot of simulation state that the worker sends
 * for drawing. It is mutable and outside zustand, so that 60 frames per second do not trigger React
 * renders. Readers poll it, mainly from the animation loop. A replaced frame's buffer is returned
 * to the worker immediately.
 */
import { readFrame, type FrameView } from '../../../model/protocol/Frame.ts';

export class FrameBuffer {
  latest: FrameView | null = null;
  /**
   * Incremented for every frame received. A renderer can skip drawing if the value has not changed.
   */
  serial = 0;
  readonly #giveBack: (buffer: ArrayBuffer) => void;
  readonly #listeners: ((frame: FrameView) => void)[] = [];

  constructor(giveBack: (buffer: ArrayBuffer) => void) {
    this.#giveBack = giveBack;
  }

  /** Calls the listener with every frame, including those that are never drawn. */
  listen(listener: (frame: FrameView) => void): void {
    this.#listeners.push(listener);
  }

  receive(buffer: ArrayBuffer): void {
    const previous = this.latest;
    this.latest = readFrame(buffer);
    this.serial += 1;
    if (previous) this.#giveBack(previous.buffer);
    for (const listener of this.#listeners) listener(this.latest);
  }

  clear(): void {
    if (this.latest) this.#giveBack(this.latest.buffer);
    this.latest = null;
    this.serial += 1;
  }
}
