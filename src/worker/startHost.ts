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
import type { Engine } from '../engine/Engine.ts';
import { onProgramActivity } from '../engine/index.ts';
import type { HostPort } from '../host/HostPort.ts';
import { ProgramSignals } from '../host/ProgramSignals.ts';

/** The worker itself, or a port that the page has sent to it. */
type Channel = Pick<MessagePort, 'postMessage'>;

const CLOCK: Pick<HostPort, 'nowMs' | 'schedule'> = {
  nowMs: () => performance.now(),
  schedule: (delayMs, turn) => {
    if (delayMs <= 0) soon(turn);
    else setTimeout(turn, delayMs);
  },
};

function download(load: () => Promise<unknown>): NonNullable<HostPort['fetchLua']> {
  return (done) =>
    void load().then(
      () => done(true),
      () => done(false),
    );
}

function hostOn(channel: Channel, engine: Engine): Host {
  const post = (message: ToPage, transfer: readonly ArrayBuffer[]): void =>
    channel.postMessage(message, [...transfer]);
  const host = new Host(
    {
      ...CLOCK,
      post,
      codec: streamCodec,
      createCheckpointFile,
      fetchQuickJs: download(async () => (await import('./fetchQuickJs.ts')).fetchQuickJs()),
      fetchLua: download(() => import('../engine/lua.ts')),
      fetchShell: download(() => import('../engine/terminals.ts')),
    },
    engine,
    (done) =>
      void import('../host/answerDiagnosis.ts').then(
        ({ answerDiagnosis }) => done(answerDiagnosis),
        () => done(null),
      ),
  );
  host.start();
  return host;
}

/**
 * Starts the host, and passes it the queued messages and all later ones. The message `connect` starts
 * a further host on the port that comes with it, so that the guide's figures can share one worker.
 */
export function startHost(queued: readonly MessageEvent<unknown>[]): void {
  const signals = new ProgramSignals(CLOCK, (payload) =>
    postMessage({ kind: 'event', name: 'program.signal', payload } satisfies ToPage),
  );
  onProgramActivity(signals.onActivity);
  const engine = signals.watch(engineApi);
  const host = hostOn(self, engine);
  const receive = ({ data, ports: [port] }: MessageEvent<unknown>): void => {
    if (data !== 'connect' || port === undefined) return host.receive(data);
    const further = hostOn(port, engine);
    port.onmessage = (event: MessageEvent<unknown>) => further.receive(event.data);
  };
  onmessage = receive;
  for (const event of queued) receive(event);
  removeAbandonedFiles();
}
