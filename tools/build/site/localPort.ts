import { engineApi } from '../../../src/engine/engineApi.ts';
import { streamCodec } from '../../../src/formats/runs/streamCodec.ts';
import { Host } from '../../../src/host/Host.ts';
import type { ToPage } from '../../../src/protocol/messages.ts';
import type { WorkerPort } from '../../../src/store/link/WorkerLink.ts';

/** Starts a host in this thread, in place of a worker. Its clock skips every wait. */
export function localPort(): WorkerPort {
  let nowMs = 0;
  const host = new Host(
    {
      nowMs: () => nowMs,
      schedule: (delayMs, turn) =>
        setImmediate(() => {
          nowMs += delayMs;
          turn();
        }),
      post: (message) => {
        const event = { data: structuredClone(message) } as MessageEvent<ToPage>;
        queueMicrotask(() => port.onmessage?.(event));
      },
      codec: streamCodec,
    },
    engineApi,
  );
  const port: WorkerPort = {
    onmessage: null,
    onerror: null,
    postMessage: (message) => host.receive(message),
  };
  return port;
}
