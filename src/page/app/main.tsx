/**
 * The page's entry point. It runs the simulation engine in a Web Worker. If a bridge server
 * served the page, it connects to that server's simulation instead.
 */
import { provideBackgroundHost } from '../store/link/backgroundHost.ts';
import { OpeningPort } from '../store/link/opening/OpeningPort.ts';
import { SocketPort } from '../store/link/SocketPort.ts';
import { isRenderer, serveRenderer } from './renderer/serveRenderer.ts';
import { LIVE_META, makeWorker, takeWorker } from './startup/firstWorker.ts';
import { forgetOffline, keepForOffline } from './startup/offline.ts';
import { startPage } from './startup/startPage.tsx';
import { HTML_FILE } from '../store/htmlFile.ts';
import { Workspace } from '../store/session/session.ts';

const live = liveAddress();
const workspace = new Workspace();
if (HTML_FILE !== null) {
  const file = HTML_FILE;
  void import('./htmlFile/startFile.ts').then(({ startFile }) => startFile(workspace, file));
} else if (isRenderer()) {
  serveRenderer(workspace, makeWorker);
} else if (live === null) {
  provideBackgroundHost(makeWorker);
  void startPage(workspace, makeWorkerPort).then(keepForOffline);
} else {
  void startPage(workspace, () => new SocketPort(new WebSocket(live)), true).then(forgetOffline);
}

function makeWorkerPort(): OpeningPort {
  const { worker, opening } = takeWorker();
  return new OpeningPort(worker, opening);
}

/**
 * Returns the WebSocket URL of the bridge server (which runs a simulation for real Redis clients)
 * if that server served this page. Returns null if the page runs its own simulation.
 */
function liveAddress(): string | null {
  if (LIVE_META === null) return null;
  // Pass on the page's query string, which contains the access token if there is one.
  const address = new URL(LIVE_META.content + location.search, location.href);
  address.protocol = address.protocol === 'https:' ? 'wss:' : 'ws:';
  address.hash = '';
  return address.href;
}
