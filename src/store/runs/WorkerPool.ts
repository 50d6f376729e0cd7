/**
 * Background hosts for many runs: as many as the machine has cores, less the one that the open run needs. Each starts
 * when there is work for it; whoever makes a pool closes it.
 */
import type { Answer, RequestName, Requests } from '../../protocol/messages.ts';
import type { Workers } from '../../analysis/experiments/Workers.ts';
import { newBackgroundLink } from '../link/backgroundHost.ts';
import type { WorkerLink } from '../link/WorkerLink.ts';

/** Each holds an engine of its own, some tens of MB. */
const WORKERS_MAX = 16;
/** The answer of a closed pool. */
export const STOPPED = { code: 'stopped', text: 'The runs were stopped.' } as const;
const NO_WORKER = { code: 'noWorker', text: 'No background worker can be started here.' } as const;

export class WorkerPool implements Workers {
  readonly count = Math.max(1, Math.min(WORKERS_MAX, (navigator.hardwareConcurrency || 2) - 1));
  /** Each host with the number of requests that it has yet to answer. */
  readonly #hosts = new Map<WorkerLink, number>();
  #isClosed = false;

  readonly measure: Workers['measure'] = (plan) => this.ask('run.measure', plan);

  /** Asks the host that has least to do. */
  async ask<K extends RequestName>(
    name: K,
    payload: Requests[K][0],
  ): Promise<Answer<Requests[K][1]>> {
    const host = this.#isClosed ? null : this.#freest();
    if (host === null) return { ok: false, error: this.#isClosed ? STOPPED : NO_WORKER };
    this.#count(host, 1);
    const answer = await host.ask(name, payload);
    this.#count(host, -1);
    return this.#isClosed ? { ok: false, error: STOPPED } : answer;
  }

  /** Ends all workers at once, in the middle of whatever they do. */
  close(): void {
    this.#isClosed = true;
    for (const host of this.#hosts.keys()) host.close();
    this.#hosts.clear();
  }

  #freest(): WorkerLink | null {
    const [host = null, open] = [...this.#hosts].toSorted((a, b) => a[1] - b[1])[0] ?? [];
    if (open === 0 || this.#hosts.size >= this.count) return host;
    const started: WorkerLink | null = newBackgroundLink(
      () => started && this.#hosts.delete(started),
    );
    if (started !== null) this.#hosts.set(started, 0);
    return started ?? host;
  }

  #count(host: WorkerLink, by: number): void {
    const open = this.#hosts.get(host);
    if (open !== undefined) this.#hosts.set(host, open + by);
  }
}
