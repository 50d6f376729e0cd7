/** The worker that simulates one of two compared runs, and the latest state that it has sent. */
import { createStore } from 'zustand/vanilla';
import { readFacts, type NodeFacts } from '../../analysis/headline/readFacts.ts';
import { unwrapOrThrow } from '../../formats/InputError.ts';
import { FrameHeader } from '../../protocol/Frame.ts';
import type { RequestName, Requests } from '../../protocol/messages.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { newBackgroundLink, NO_WORKER } from '../link/backgroundHost.ts';
import { FrameBuffer } from '../link/FrameBuffer.ts';
import type { WorkerLink } from '../link/WorkerLink.ts';
import { shareUnchanged } from '../shareUnchanged.ts';
import { TraceList } from '../trace.ts';

export interface SideMoment {
  readonly summary: RunSummary;
  readonly nodes: readonly NodeFacts[];
}

export class SideHost {
  readonly trace = new TraceList();
  readonly frames: FrameBuffer = new FrameBuffer((buffer) => this.#link?.returnFrame(buffer));
  /** The run's state at the playhead. */
  readonly moment = createStore<SideMoment | null>()(() => null);
  readonly #link: WorkerLink | null = newBackgroundLink(() => {}, {
    frame: ({ buffer }) => this.#onFrame(buffer),
    summary: (summary) => this.#onSummary(summary),
    trace: ({ events, reset, causes }) => {
      if (reset) this.trace.reset();
      this.trace.append(events, causes);
    },
  });

  /** @throws InputError if the worker rejects the request or has stopped */
  async ask<K extends RequestName>(name: K, payload: Requests[K][0]): Promise<Requests[K][1]> {
    return unwrapOrThrow((await this.#link?.ask(name, payload)) ?? NO_WORKER);
  }

  /** Resolves when the worker has reported its state at this time. */
  async show(atUs: number): Promise<void> {
    await this.ask('transport.seek', { atUs });
    await new Promise<void>((resolve) => {
      const check = (): void => {
        if (this.moment.getState()?.summary.nowUs !== atUs) return;
        stop();
        resolve();
      };
      const stop = this.moment.subscribe(check);
      check();
    });
  }

  close(): void {
    this.#link?.close();
  }

  /** A frame arrives after its summary if the worker had no free buffer. */
  #onFrame(buffer: ArrayBuffer): void {
    this.frames.receive(buffer);
    const summary = this.moment.getState()?.summary;
    if (summary && summary.nowUs === this.frames.latest?.header[FrameHeader.nowUs])
      this.#onSummary(summary);
  }

  #onSummary(summary: RunSummary): void {
    const fields = this.frames.latest?.nodes ?? new Float64Array();
    const nodes = summary.nodes.map(({ index }) => readFacts(fields, index));
    this.moment.setState((previous) => shareUnchanged(previous, { summary, nodes }), true);
  }
}
