/**
 * Supplies the playback layer (`Host`) with its environment in a Web Worker, such as a clock and a
 * scheduler.
 */
import { engineApi } from '../engine/engineApi.ts';
import { Host } from '../host/Host.ts';
import type { ToPage } from '../protocol/messages.ts';
import { createCheckpointFile, removeAbandonedFiles } from './checkpointFiles.ts';
import { streamCodec } from '../formats/runs/streamCodec.ts';
import { soon } from './soon.ts';

const host = new Host(
  {
    nowMs: () => performance.now(),
    schedule: (delayMs, turn) => {
      if (delayMs <= 0) soon(turn);
      else setTimeout(turn, delayMs);
    },
    post,
    codec: streamCodec,
    createCheckpointFile,
    fetchLua: (done) =>
      void import('../engine/lua.ts').then(
        () => done(true),
        () => done(false),
      ),
  },
  engineApi,
  (done) =>
    void import('../host/answerDiagnosis.ts').then(
      ({ answerDiagnosis }) => done(answerDiagnosis),
      () => done(null),
    ),
);

function post(message: ToPage, transfer: readonly ArrayBuffer[]): void {
  postMessage(message, [...transfer]);
}

/** Starts the host, and passes it the queued messages and all later ones. */
export function startHost(queued: readonly unknown[]): void {
  onmessage = (event: MessageEvent<unknown>) => host.receive(event.data);
  host.start();
  for (const message of queued) host.receive(message);
  removeAbandonedFiles();
}
