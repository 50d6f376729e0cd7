/**
 * A second simulation worker, for work that must not block the open run. It starts on the first
 * request.
 */
import type { Answer, RequestName, Requests } from '../../../model/protocol/messages.ts';
import { WorkerLink, type EventSink, type WorkerPort } from './WorkerLink.ts';
import type { Workspace } from '../session/session.ts';
import { perWorkspace } from '../session/scoped.ts';
import { routeFindings } from './findings.ts';

export const NO_WORKER: Answer<never> = {
  ok: false,
  error: { code: 'hostGone', text: 'No background worker is available.' },
};

let makePort: (() => WorkerPort) | null = null;

const backgroundOf = perWorkspace(
  () => ({ link: null as WorkerLink | null }),
  (workspace) => workspace.onDispose(() => backgroundOf(workspace).link?.close()),
);

/**
 * Registers the factory for background workers. They can process only runs that are simulated in
 * the browser, because a bridge server keeps the history of its simulation itself.
 */
export function provideBackgroundHost(make: () => WorkerPort): void {
  makePort = make;
}

export function askInBackground<K extends RequestName>(
  workspace: Workspace,
  name: K,
  payload: Requests[K][0],
): Promise<Answer<Requests[K][1]>> {
  const background = backgroundOf(workspace);
  background.link ??= newBackgroundLink(() => (background.link = null), routeFindings(workspace));
  return background.link?.ask(name, payload) ?? Promise.resolve(NO_WORKER);
}

/** Starts an additional simulation worker. Returns null if the page cannot start one. */
export function newBackgroundPort(): WorkerPort | null {
  try {
    return makePort && makePort();
  } catch {
    // The hosting site's security policy does not allow another worker.
    return null;
  }
}

/** Like `newBackgroundPort`, for requests without a run on the screen. The caller closes the link. */
export function newBackgroundLink(onDeath: () => void, sink: EventSink = {}): WorkerLink | null {
  const port = newBackgroundPort();
  return port && new WorkerLink(port, sink, onDeath);
}
