/**
 * Connects a minimal host that can only parse directives and look up command names, using the
 * engine's tables.
 */
import { ok } from '../../src/model/base/Result.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { readConfig } from '../../src/playback/host/readConfig.ts';
import type { WorkerPort } from '../../src/page/store/link/WorkerLink.ts';
import { workspace } from './workspace.ts';
import { connectHost } from '../../src/page/store/session/connectHost.ts';

export function connectReadingHost(): void {
  const port: WorkerPort = {
    onmessage: null,
    onerror: null,
    postMessage(message) {
      if (message.name === 'frame.return') return;
      const answer =
        message.name === 'config.read'
          ? readConfig(engineApi.observers, message.payload)
          : ok(engineApi.observers.commandHelp());
      const data = { kind: 'answer', id: message.id, answer } as const;
      queueMicrotask(() => port.onmessage?.(new MessageEvent('message', { data })));
    },
  };
  void connectHost(workspace, port);
}
