/** A host in the test's thread that can serve the page's stores, and can reject requests. */
import type { Answer, ToHost } from '../../src/model/protocol/messages.ts';
import { LocalHost } from '../../tools/build/site/LocalHost.ts';
import { nodeCodec } from './hostBench.ts';
import { workspace } from './workspace.ts';
import { connectHost } from '../../src/page/store/session/connectHost.ts';

export class QuickHost extends LocalHost {
  /** The names of the requests that this host rejects. */
  readonly refused = new Set<string>();

  constructor() {
    super(nodeCodec);
  }

  /** Connects the page's stores to a new host. */
  static async connect(): Promise<QuickHost> {
    const quick = new QuickHost();
    const isReady = connectHost(workspace, quick);
    quick.host.start();
    await isReady;
    return quick;
  }

  override postMessage(message: ToHost): void {
    if (message.name !== 'frame.return' && this.refused.has(message.name)) {
      const answer: Answer<unknown> = { ok: false, error: { code: 'refused', text: 'not now' } };
      this.deliver({ kind: 'answer', id: message.id, answer });
    } else super.postMessage(message);
  }
}
