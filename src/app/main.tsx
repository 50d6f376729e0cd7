/**
 * The page's entry point. It starts the simulation engine in a Web Worker. If a bridge server
 * served the page, it connects to that server's simulation instead.
 */
import { provideBackgroundHost } from '../store/link/backgroundHost.ts';
import { fetchOpening } from '../store/link/opening/fetchOpening.ts';
import { OpeningPort } from '../store/link/opening/OpeningPort.ts';
import { SocketPort } from '../store/link/SocketPort.ts';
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

/**
 * Returns the WebSocket URL of the bridge server (which runs a simulation for real Redis clients)
 * if that server served this page. Returns null if the page runs its own simulation.
 */
function liveAddress(): string | null {
  const meta = document.querySelector<HTMLMetaElement>('meta[name="slotscope-live"]');
  if (meta === null) return null;
  // Pass on the page's query string, which contains the access token if there is one.
  const address = new URL(meta.content + location.search, location.href);
  address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
  address.hash = '';
  return address.href;
}
