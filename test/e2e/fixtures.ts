import { expect, type ConsoleMessage, type Page, type Request } from '@playwright/test';
import type { DockName, NodePane } from '../../src/page/store/layout.ts';
import { discardInputAtGoal } from './advanceUntil.ts';
import { testInReusedTab } from './testInReusedTab.ts';
import * as ui from './ui.ts';

/** React commits since the page loaded, counted where React reports them to its developer tools. */
const COUNT_COMMITS = `
  window.__commits = 0;
  window.__REACT_DEVTOOLS_GLOBAL_HOOK__ = {
    supportsFiber: true,
    inject: () => 1,
    onCommitFiberRoot: () => { window.__commits += 1; },
    onCommitFiberUnmount() {},
    onPostCommitFiberRoot() {},
    checkDCE() {},
  };
`;

interface Options {
  readonly slowMotion: 'never' | 'first';
  readonly openDocks: readonly (DockName | 'lanes')[];
}

/** A window with room for a narrow workbench, the picture and the side panel beside each other. */
export const WITH_CONSOLE = {
  openDocks: ['nodes', 'console', 'lanes'],
  viewport: { width: 1800, height: 900 },
} as const;

/** Stores the settings that are not set yet. A blank page has no storage. */
function storeDefaults(settings: Options & { readonly nodePane: NodePane }): void {
  if (location.protocol === 'about:') return;
  for (const [name, value] of Object.entries(settings))
    if (localStorage.getItem(`slotscope.${name}`) === null)
      localStorage.setItem(`slotscope.${name}`, JSON.stringify(value));
}

/**
 * Limits the page to about 15 frames a second. The test browser draws without a GPU, and at 60
 * frames a second drawing takes a quarter of the suite's CPU time. The simulation's speed does not
 * depend on the frame rate.
 */
export function limitFrameRate(): void {
  const PAUSE_MS = 50;
  const requestFrame = window.requestAnimationFrame.bind(window);
  const waiting = new Map<number, FrameRequestCallback>();
  let lastId = 0;
  let isRequested = false;
  const drawAll = (timeMs: number): void => {
    isRequested = false;
    for (const [id, draw] of Array.from(waiting)) if (waiting.delete(id)) draw(timeMs);
  };
  window.requestAnimationFrame = (draw) => {
    if (!isRequested) setTimeout(() => requestFrame(drawAll), PAUSE_MS);
    isRequested = true;
    waiting.set(++lastId, draw);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => void waiting.delete(id);
  // The compositor's animations move in steps, and those of the dots all at the same moments.
  const STEPS = 10;
  const animate = Reflect.get(Element.prototype, 'animate');
  Element.prototype.animate = function (keyframes, options) {
    const timing = typeof options === 'object' ? options : { duration: options ?? 0 };
    const iterationStart = Math.round((timing.iterationStart ?? 0) * STEPS) / STEPS;
    return animate.call(this, keyframes, { ...timing, iterationStart, easing: `steps(${STEPS})` });
  };
}

/** Playwright's console message for `serviceWorkers: 'block'`. */
const BLOCKED = 'Service Worker registration blocked';

/** Playwright's `test`, extended to fail on any error from the page, its worker or the network. */
export const test = testInReusedTab.extend<{ complaints: string[] } & Options>({
  // Slow motion is off unless a test is about it.
  slowMotion: ['never', { option: true }],
  // Most tests use the node list or the timeline's node tracks and details, which are all
  // closed on a first visit. `lanes` is the dock of earlier releases, which opens those tracks.
  openDocks: [['nodes', 'lanes'], { option: true }],
  complaints: [
    async ({ context, slowMotion, openDocks }, use) => {
      const complaints: string[] = [];
      context.on('console', (message) => {
        if (!message.text().startsWith(BLOCKED)) complaints.push(formatMessage(message));
      });
      context.on('weberror', (event) => complaints.push(`thrown: ${event.error().message}`));
      context.on('requestfailed', (request) => {
        if (!isAbandoned(request)) complaints.push(`failed: ${request.url()}`);
      });
      context.on('response', (response) => {
        if (response.status() >= 400) complaints.push(`${response.status()}: ${response.url()}`);
      });
      await context.addInitScript(COUNT_COMMITS);
      await context.addInitScript(limitFrameRate);
      await context.addInitScript(discardInputAtGoal);
      await context.addInitScript(storeDefaults, {
        slowMotion,
        openDocks,
        nodePane: 'list' as const,
        ...(openDocks.includes('nodes') && { 'panels.workbench': { left: 20, rest: 80 } }),
      });
      await use(complaints);
      expect(complaints).toEqual([]);
    },
    { auto: true },
  ],
});

/**
 * The icon and the panels' scripts are fetched after the first screen. The browser aborts those
 * requests if a test leaves the page before they have finished. A video's player aborts its own, and
 * so does the preview of a figure when the author makes another choice.
 */
function isAbandoned(request: Request): boolean {
  const isUpdateCheck = request.resourceType() === 'fetch' && /\/(\?|$)/.test(request.url());
  const isBackground =
    isUpdateCheck || /^blob:|\/icon\.svg$|\/assets\/|\/figure\.html/.test(request.url());
  return isBackground && request.failure()?.errorText === 'net::ERR_ABORTED';
}

/**
 * Counts React's commits from a click until the node list matches. The page takes both readings,
 * because the run keeps playing while a test's request waits for a busy machine.
 */
export async function countCommits(page: Page, until: RegExp, click: () => Promise<void>) {
  const counter = await ui.nodeListOf(page).evaluateHandle(
    (list, pattern) => ({
      result: new Promise<number>((resolve) => {
        const counts = globalThis as unknown as { __commits: number };
        addEventListener('click', () => (counts.__commits = 0), { once: true, capture: true });
        new MutationObserver(() => {
          if (pattern.test(list.textContent)) resolve(counts.__commits);
        }).observe(list, { subtree: true, childList: true, characterData: true });
      }),
    }),
    until,
  );
  await click();
  return counter.evaluate(({ result }) => result);
}

function formatMessage(message: ConsoleMessage): string {
  return `${message.type()}: ${message.text()}`;
}
