/**
 * The real host on a clock that never waits, so hours of playback pass as fast as they can be
 * computed.
 */
import { answerDiagnosis } from '../../src/host/answerDiagnosis.ts';
import { Host } from '../../src/host/Host.ts';
import { engineApi } from '../../src/engine/engineApi.ts';
import type { Answer, ToHost, ToPage } from '../../src/protocol/messages.ts';
import { connectHost } from '../../src/store/link/link.ts';
import type { WorkerPort } from '../../src/store/link/WorkerLink.ts';
import { nodeCodec } from './hostBench.ts';

export class QuickHost implements WorkerPort {
  onmessage: WorkerPort['onmessage'] = null;
  onerror: WorkerPort['onerror'] = null;
  /** The names of the requests that this host rejects. */
  readonly refused = new Set<string>();
  readonly host: Host;
  private nowMs = 0;
  private turns: { readonly dueMs: number; readonly turn: () => void }[] = [];
  private isOver = false;

  constructor() {
    this.host = new Host(
      {
        nowMs: () => this.nowMs,
        schedule: (delayMs, turn) => this.turns.push({ dueMs: this.nowMs + delayMs, turn }),
        post: (message) => this.deliver(message),
        codec: nodeCodec,
      },
      engineApi,
      (done) => done(answerDiagnosis),
    );
  }

  /** Connects the page's stores to a new host. */
  static async connect(): Promise<QuickHost> {
    const quick = new QuickHost();
    const isReady = connectHost(quick);
    quick.host.start();
    quick.turnOnce();
    await isReady;
    return quick;
  }

  /** Starts a host that is not connected to the page's stores. */
  static start(): QuickHost {
    const quick = new QuickHost();
    quick.turnOnce();
    return quick;
  }

  postMessage(message: ToHost): void {
    if (message.name !== 'frame.return' && this.refused.has(message.name)) {
      const answer: Answer<unknown> = { ok: false, error: { code: 'refused', text: 'not now' } };
      this.deliver({ kind: 'answer', id: message.id, answer });
    } else this.host.receive(structuredClone(message));
  }

  terminate(): void {
    this.isOver = true;
  }

  private deliver(message: ToPage): void {
    queueMicrotask(() => this.onmessage?.({ data: message } as MessageEvent<ToPage>));
  }

  /** Runs the earliest scheduled task, and then lets the page process the results. */
  private turnOnce(): void {
    if (this.isOver) return;
    const next = this.turns.toSorted((a, b) => a.dueMs - b.dueMs)[0];
    if (next !== undefined) {
      this.turns.splice(this.turns.indexOf(next), 1);
      this.nowMs = Math.max(this.nowMs, next.dueMs);
      next.turn();
    }
    setImmediate(() => this.turnOnce());
  }
}
