/**
 * The page's entry point. It connects to the engine in a Web Worker, or to the bridge that served
 * the page.
 */
import { provideBackgroundHost } from '../store/link/backgroundHost.ts';
import { fetchOpening } from '../store/link/opening/fetchOpening.ts';
import { OpeningPort } from '../store/link/opening/OpeningPort.ts';
import { SocketPort } from '../store/link/SocketPort.ts';
import { liveAddress } from './liveAddress.ts';
import { forgetOffline, keepForOffline } from './offline.ts';
import { startPage } from './startPage.tsx';
import { trustOwnScripts } from './trustOwnScripts.ts';

trustOwnScripts();
const live = liveAddress();
if (live === null) {
  const makeWorker = (): Worker =>
    new Worker(new URL('../worker/engine.worker.ts', import.meta.url), { type: 'module' });
  provideBackgroundHost(makeWorker);
  void startPage(() => new OpeningPort(makeWorker(), fetchOpening())).then(keepForOffline);
} else {
  void startPage(() => new SocketPort(new WebSocket(live)), true).then(forgetOffline);
}
