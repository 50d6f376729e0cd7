/** Repeats one of two compared runs, in a workspace and a worker of its own. */
import type { RunHost } from '../../../analysis/runs/trial/Repeater.ts';
import type { RequestName, Requests, RunOpened } from '../../../model/protocol/messages.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import { traceStore, type TraceList } from '../trace.ts';
import { Workspace } from '../session/session.ts';
import { assert } from '../../../model/base/assert.ts';
import { newBackgroundPort } from '../link/backgroundHost.ts';
import { newVisitId } from '../visits.ts';
import { refreshSummary } from '../refreshSummary.ts';
import { unwrapOrThrow } from '../../../model/formats/InputError.ts';
import { connectHost } from '../session/connectHost.ts';

export class SideHost implements RunHost {
  readonly workspace = new Workspace({ isInteractive: false });

  constructor(port = newBackgroundPort()) {
    if (port !== null) void connectHost(this.workspace, port);
  }

  get trace(): TraceList {
    return traceStore.get(this.workspace.session).list;
  }

  async ask<K extends RequestName>(name: K, payload: Requests[K][0]): Promise<Requests[K][1]> {
    const value = unwrapOrThrow(await this.workspace.ask(name, payload));
    if (name === 'run.open') this.workspace.open(value as RunOpened, newVisitId());
    return value;
  }

  /** Resolves when the worker has reported its state at this time. */
  async show(atUs: number): Promise<RunSummary> {
    await this.ask('transport.seek', { atUs });
    const { session } = this.workspace;
    await refreshSummary(session);
    assert(session.state.summary !== null, 'the worker has reported its state');
    return session.state.summary;
  }

  close(): void {
    this.workspace.dispose();
  }
}
