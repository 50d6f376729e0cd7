/**
 * The page's connection to a simulation worker or bridge server: requests, replies and events over
 * a Worker-like port.
 *
 * It does not depend on any store or on React. If the port dies (the script fails to load, or the
 * worker is killed), `onDeath` is called once and all pending requests fail with `hostGone`.
 */
import type {
  Answer,
  EventName,
  RequestName,
  Requests,
  ToHost,
  ToPage,
  HostEvents,
} from '../../protocol/messages.ts';

/** The subset of Worker that `WorkerLink` uses, so that a MessagePort or a test fake also works. */
export interface WorkerPort {
  postMessage(message: ToHost, transfer: Transferable[]): void;
  onmessage: ((event: MessageEvent<ToPage>) => void) | null;
  onerror: ((event: ErrorEvent) => void) | null;
  terminate?(): void;
}

/** The listeners of the events. An event without one is ignored. */
export type EventSink = {
  readonly [K in EventName]?: (payload: HostEvents[K]) => void;
};

export class WorkerLink {
  readonly #port: WorkerPort;
  readonly #open = new Map<number, (answer: Answer<unknown>) => void>();
  #lastId = 0;
  #isDead = false;

  constructor(port: WorkerPort, sink: EventSink, onDeath: (message: string) => void) {
    this.#port = port;
    port.onmessage = (event) => this.#onMessage(event.data, sink);
    port.onerror = (event) => {
      this.close();
      onDeath(event.message ?? '');
    };
  }

  ask<K extends RequestName>(name: K, payload: Requests[K][0]): Promise<Answer<Requests[K][1]>> {
    if (this.#isDead) return Promise.resolve(HOST_GONE);
    const id = ++this.#lastId;
    return new Promise((resolve) => {
      this.#open.set(id, (answer) => resolve(answer as Answer<Requests[K][1]>));
      try {
        this.#port.postMessage({ id, name, payload } as ToHost, []);
      } catch (thrown) {
        // `postMessage` threw because the payload cannot be cloned or the port is closing. The
        // caller gets an ordinary error reply.
        this.#open.delete(id);
        const text = thrown instanceof Error ? thrown.message : String(thrown);
        resolve({ ok: false, error: { code: 'notSent', text } });
      }
    });
  }

  /** Returns the buffer of a state snapshot (frame) to the simulation worker for reuse. */
  returnFrame(buffer: ArrayBuffer): void {
    if (this.#isDead || buffer.byteLength === 0) return;
    this.#port.postMessage({ name: 'frame.return', buffer }, [buffer]);
  }

  close(): void {
    this.#isDead = true;
    this.#port.terminate?.();
    for (const settle of this.#open.values()) settle(HOST_GONE);
    this.#open.clear();
  }

  #onMessage(message: ToPage, sink: EventSink): void {
    if (message.kind === 'event') {
      deliver(sink, message);
      return;
    }
    const settle = this.#open.get(message.id);
    this.#open.delete(message.id);
    settle?.(message.answer);
  }
}

const HOST_GONE = {
  ok: false,
  error: { code: 'hostGone', text: 'The simulation has stopped.' },
} as const;

function deliver<K extends EventName>(
  sink: EventSink,
  event: { readonly name: K; readonly payload: HostEvents[K] },
): void {
  sink[event.name]?.(event.payload);
}
