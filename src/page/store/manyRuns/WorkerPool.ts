/**
 * A pool of background simulation workers for batches of runs. It has one worker per CPU core,
 * except for the cores that are reserved for the open run. Workers start on demand. The creator of a
 * pool must close it.
 */
import type { Answer, RequestName, Requests } from '../../../model/protocol/messages.ts';
import {
  STOPPED,
  type TrialWorkers,
  type Workers,
} from '../../../analysis/runs/experiments/Workers.ts';
import { newBackgroundLink } from '../link/backgroundHost.ts';
import type { WorkerLink } from '../link/WorkerLink.ts';

/** Maximum number of workers. Each has its own engine, which uses tens of MB. */
const WORKERS_MAX = 16;
const NO_WORKER = {
  code: 'noWorker',
  text: 'This page cannot start a background worker.',
} as const;

interface PendingRequest {
  readonly onProgress: ((share: number) => void) | undefined;
}

export class WorkerPool implements Workers {
  readonly #cores = navigator.hardwareConcurrency || 2;
  readonly #reservedCores: () => number;
  /** The pending requests of each worker, which answers them in order. */
  readonly #hosts = new Map<WorkerLink, PendingRequest[]>();
  #isClosed = false;

  constructor(reservedCores = (): number => 1) {
    this.#reservedCores = reservedCores;
  }

  get count(): number {
    return Math.max(1, Math.min(WORKERS_MAX, this.#cores - this.#reservedCores()));
  }

  /** Starts workers now, by default for every core, including those that are currently reserved. */
  start(count = this.#cores): void {
    for (let n = this.#hosts.size; n < Math.min(WORKERS_MAX, count); n++) this.#start();
  }

  readonly measure: Workers['measure'] = (plan, onProgress) =>
    this.ask('run.measure', plan, onProgress);
  readonly playTrial: TrialWorkers['playTrial'] = (plan) => this.ask('run.trial', plan);

  /** Sends a request to the least busy worker. */
  async ask<K extends RequestName>(
    name: K,
    payload: Requests[K][0],
    onProgress?: PendingRequest['onProgress'],
  ): Promise<Answer<Requests[K][1]>> {
    const host = this.#isClosed ? null : this.#handlePosition();
    if (host === null) return { ok: false, error: this.#isClosed ? STOPPED : NO_WORKER };
    const request = { onProgress };
    const pending = this.#hosts.get(host) ?? [];
    pending.push(request);
    const answer = await host.ask(name, payload);
    pending.splice(pending.indexOf(request), 1);
    return this.#isClosed ? { ok: false, error: STOPPED } : answer;
  }

  /** Terminates all workers immediately, including any work in progress. */
  close(): void {
    this.#isClosed = true;
    for (const host of this.#hosts.keys()) host.close();
    this.#hosts.clear();
  }

  #handlePosition(): WorkerLink | null {
    const [host = null, pending] =
      [...this.#hosts].toSorted((a, b) => a[1].length - b[1].length)[0] ?? [];
    if (pending?.length === 0 || this.#hosts.size >= this.count) return host;
    return this.#start() ?? host;
  }

  #start(): WorkerLink | null {
    const pending: PendingRequest[] = [];
    const started: WorkerLink | null = newBackgroundLink(
      () => started && this.#hosts.delete(started),
      { 'measure.progress': (share) => pending[0]?.onProgress?.(share) },
    );
    if (started !== null) this.#hosts.set(started, pending);
    return started;
  }
}
