/**
 * A second host, for work that the open run must not wait for. It has a worker of its own, which starts when it is first
 * asked for something.
 */
import type { Answer, RequestName, Requests } from '../../protocol/messages.ts';
import { FINDINGS } from './findings.ts';
import { WorkerLink, type EventSink, type WallPort } from './WorkerLink.ts';

let makePort: (() => WallPort) | null = null;
let link: WorkerLink | null = null;

/** Only runs of the page's own can be worked on: the history of a live world is with its bridge. */
export function provideBackgroundHost(make: () => WallPort): void {
  makePort = make;
}

export function askInBackground<K extends RequestName>(
  name: K,
  payload: Requests[K][0],
): Promise<Answer<Requests[K][1]>> {
  try {
    link ??= makePort && new WorkerLink(makePort(), SINK, () => (link = null));
  } catch {
    // A policy of the site allows no second worker.
    makePort = null;
  }
  if (link !== null) return link.ask(name, payload);
  return Promise.resolve({ ok: false, error: { code: 'hostGone', text: 'No second worker.' } });
}

/** One more host, which its caller closes. Null: this page can have none. */
export function newBackgroundLink(onDeath: () => void): WorkerLink | null {
  try {
    return makePort && new WorkerLink(makePort(), SINK, onDeath);
  } catch {
    return null;
  }
}

const ignore = (): void => {};
const SINK: EventSink = {
  'host.ready': ignore,
  'transport.state': ignore,
  frame: ignore,
  summary: ignore,
  trace: ignore,
  'clients.seconds': ignore,
  'lag.passed': ignore,
  branches: ignore,
  ...FINDINGS,
  'console.reply': ignore,
  problem: ignore,
  crashed: ignore,
};
