/** Composition root: strings, theme, host, first run, and the page around them. */
import { createRoot } from 'react-dom/client';
import './theme.css';
import { startSpeaking } from './speak.ts';
import { DEFAULT_SETUP } from '../scenarios/defaultSetup.ts';
import { attachRun, openRun } from '../store/actions.ts';
import { onFrame } from '../store/link/frameLoop.ts';
import { connectHost } from '../store/link/link.ts';
import { readOverdueFacts } from '../store/nodeFacts.ts';
import { runStore } from '../store/run.ts';
import { settingsStore } from '../store/settings.ts';
import { sendWants } from '../store/link/wants.ts';
import type { WallPort } from '../store/link/WorkerLink.ts';
import { App } from './App.tsx';
import { keepAddressBar, openEntry } from './addressBar.ts';
import { applyLooks } from './applyLooks.ts';
import { Boundary } from './Boundary.tsx';
import { PANELS } from './panels.ts';

/**
 * @param makePort a new host each time: after a crash the page starts another
 * @param isLive the host has a world going, which the page joins
 */
export async function startPage(makePort: () => WallPort, isLive = false): Promise<void> {
  runStore.setState({ isLive });
  applyLooks();
  await startSpeaking(settingsStore.getState().language);
  const root = document.getElementById('root');
  if (!root) return;
  const restart = () => start(makePort, false);
  createRoot(root).render(
    <Boundary>
      <App onRestart={() => void restart()} />
    </Boundary>,
  );
  onFrame(readOverdueFacts);
  for (const panel of PANELS) panel.startSampling?.();
  await start(makePort, !isLive);
  if (!isLive) keepAddressBar();
}

/** @param opensEntry whether the address says what to show */
async function start(makePort: () => WallPort, opensEntry: boolean): Promise<void> {
  runStore.setState({ phase: 'loading', crash: null, linkError: null });
  // A worker answers from its own first turn on, so `onmessage` is set before any message can come.
  try {
    await connectHost(makePort());
  } catch {
    // A policy of the site forbids workers, or its trusted types know none of ours.
    runStore.setState({ phase: 'lost' });
    return;
  }
  sendWants(true);
  if (runStore.getState().isLive) await attachRun();
  else {
    if (opensEntry) await openEntry();
    if (runStore.getState().phase === 'loading') await openInstead();
  }
  sendWants(true);
}

/** Why it is not the run of the link stays said until another one is opened. */
async function openInstead(): Promise<void> {
  const { linkError } = runStore.getState();
  await openRun(DEFAULT_SETUP);
  if (linkError !== null) runStore.setState({ linkError });
}
