/** The connection to one simulation in the page's worker, and the latest state that it has sent. */
import { PreviousOwners } from '../../charts/slots/PreviousOwners.ts';
import { unwrapOrThrow } from '../../formats/InputError.ts';
import type { Shown } from '../../formats/lessons/stepParts.ts';
import type { RequestName, Requests, TransportState } from '../../protocol/messages.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { FrameBuffer } from '../../store/link/FrameBuffer.ts';
import { WorkerLink, type WorkerPort } from '../../store/link/WorkerLink.ts';
import { TraceList } from '../../store/trace.ts';
import type { RunAtMoment } from '../../views/cards/Moment.ts';

const SUBSCRIPTION = { beliefs: true, packets: true, typed: true, slots: false, seenBy: -1 };

export class FigureLink {
  readonly worker: WorkerLink;
  readonly frames: FrameBuffer = new FrameBuffer((buffer) => this.worker.returnFrame(buffer));
  summary: RunSummary | null = null;
  transport: TransportState | null = null;
  readonly #trace = new TraceList();
  readonly #previous = new PreviousOwners();
  readonly #listeners = new Set<() => void>();

  constructor(port: WorkerPort, onFailure: () => void) {
    this.worker = new WorkerLink(
      port,
      {
        frame: ({ buffer }) => this.frames.receive(buffer),
        summary: (summary) => {
          this.summary = summary;
          this.notify();
        },
        'transport.state': (transport) => {
          this.transport = transport;
          this.notify();
        },
        trace: ({ events, reset, causes }) => {
          if (reset) for (const history of [this.#trace, this.#previous]) history.reset();
          this.#trace.append(events, causes);
        },
        crashed: onFailure,
      },
      onFailure,
    );
  }

  /** @throws InputError if the worker rejects the request or has stopped */
  async ask<K extends RequestName>(name: K, payload: Requests[K][0]): Promise<Requests[K][1]> {
    return unwrapOrThrow(await this.worker.ask(name, payload));
  }

  /** Resolves with a summary that reflects every earlier request. */
  async refresh(): Promise<void> {
    await this.ask('view.subscribe', SUBSCRIPTION);
    const { summary } = this;
    await this.until(() => this.summary !== summary);
  }

  read(setup: RunSetup, shown: Shown | null): RunAtMoment | null {
    const [{ summary }, frame] = [this, this.frames.latest];
    if (summary === null || frame === null) return null;
    this.#previous.readUntil(this.#trace.events, summary.nowUs);
    const [trace, previousOwners] = [this.#trace, this.#previous.owners];
    return {
      setup,
      summary,
      frame,
      trace,
      previousOwners,
      withheld: 'nothing',
      hidesCause: false,
      shown,
    };
  }

  /** @returns a function that unsubscribes */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  notify(): void {
    for (const listener of this.#listeners) listener();
  }

  /** Resolves once a condition holds. The condition is tested now and after each notification. */
  until(holds: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      const check = (): void => {
        if (!holds()) return;
        stop();
        resolve();
      };
      const stop = this.subscribe(check);
      check();
    });
  }
}
