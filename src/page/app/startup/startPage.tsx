/**
 * The composition root: sets up the UI strings, the theme, the connection to the simulation worker
 * and the first run, and renders the page.
 */
import { createRoot } from 'react-dom/client';
import '../theme.css';
import { initLanguage } from '../strings/language.ts';
import { attachRun } from '../../store/actions.ts';
import { watchFailures } from '../../store/failedRuns.ts';
import { readOverdueFacts } from '../../store/nodeFacts.ts';
import { settingsStore } from '../../store/settings.ts';
import { sendSubscription } from '../../store/link/subscriptions.ts';
import type { WorkerPort } from '../../store/link/WorkerLink.ts';
import { loadFonts } from '../../ui/fonts.ts';
import { prefetchLazyParts } from '../../ui/lazy.tsx';
import { App } from '../App.tsx';
import { adaptToSlowComputer } from './adaptToSlowComputer.ts';
import { applyAppearance } from './applyAppearance.ts';
import { Boundary } from '../notices/Boundary.tsx';
import { waitForWorker } from './firstWorker.ts';
import { watchForQuiet } from './watchForQuiet.ts';
import { redrawOnChange } from './redrawOnChange.ts';
import { openCurrentEntry } from '../navigation/addressBar.ts';
import { PANELS } from '../panels/panels.ts';
import { reopenWithoutProgram } from '../../store/application/reopenWithoutProgram.ts';
import { HTML_FILE } from '../../store/htmlFile.ts';
import type { Workspace } from '../../store/session/session.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { OpenRun } from '../OpenRun.tsx';
import { connectHost } from '../../store/session/connectHost.ts';
import { watchModes } from '../../store/modes.ts';

/**
 * Resolves when the first run is open and the page's remaining parts have been fetched.
 *
 * @param makePort starts a new simulation worker (or server connection) on each call, because the
 *   page needs a new one after a crash
 * @param isLive whether a bridge server is already running a simulation that the page should attach
 *   to
 * @param open opens the first run or lesson
 */
export async function startPage(
  workspace: Workspace,
  makePort: () => WorkerPort,
  isLive = false,
  open: () => Promise<unknown> = isLive
    ? () => attachRun(workspace)
    : () => openCurrentEntry(workspace),
): Promise<void> {
  workspace.session.setState({ isLive });
  if (!isLive) watchFailures(workspace);
  applyAppearance();
  loadFonts();
  await initLanguage(settingsStore.getState().language);
  const root = document.getElementById('root');
  if (!root) return;
  redrawOnChange(workspace);
  watchModes(workspace);
  adaptToSlowComputer(workspace);
  onTick(workspace, (timeMs) => readOverdueFacts(workspace.session, timeMs));
  for (const panel of PANELS) panel.startSampling?.(workspace.session);
  const opened = start(workspace, makePort, () => shown.then(open));
  const shown = showPage(workspace, root, () => void start(workspace, makePort, open));
  await opened;
  // An HTML file has nothing to download, and lacks some of the parts.
  if (HTML_FILE !== null) return;
  // The recorded opening answers no queries, so this reply means that the engine has taken over.
  // Until then, prefetching would compete with the engine for the network and the CPU.
  await workspace.ask('branch.list', null);
  await prefetchLazyParts(watchForQuiet(workspace, window));
  performance.mark('prefetched');
}

/** Renders the top bar and the loading screen, which the browser can paint before a run opens. */
async function showPage(
  workspace: Workspace,
  root: HTMLElement,
  onRestart: () => void,
): Promise<void> {
  await waitForWorker();
  createRoot(root).render(
    <OpenRun workspace={workspace}>
      <Boundary>
        {' '}
        <App onRestart={onRestart} />{' '}
      </Boundary>
    </OpenRun>,
  );
  // React renders in a separate task, which it has queued ahead of this timer.
  await new Promise((resolve) => setTimeout(resolve));
}

/** @param open opens the first run or lesson, once the worker is ready */
async function start(
  workspace: Workspace,
  makePort: () => WorkerPort,
  open: () => Promise<unknown>,
): Promise<void> {
  workspace.session.setState({ phase: 'loading', crash: null, linkError: null });
  // A worker's messages arrive asynchronously, so `onmessage` is set before any can arrive.
  try {
    await connectHost(
      workspace,
      makePort(),
      () => void start(workspace, makePort, () => reopenWithoutProgram(workspace)),
    );
  } catch {
    // The site's security policy forbids workers, or its Trusted Types policy rejects the worker's
    // URL.
    workspace.session.setState({ phase: 'lost' });
    return;
  }
  sendSubscription(workspace, true);
  await open();
  sendSubscription(workspace, true);
}
