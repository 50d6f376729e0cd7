import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { build, type Rolldown } from 'vite';
import type { MeasuredPage } from './MeasuredPage.ts';

const lib = { entry: join(import.meta.dirname, 'readPage.ts'), name: 'reader' };
const [{ output }] = (await build({
  configFile: false,
  logLevel: 'error',
  build: { write: false, lib: { ...lib, formats: ['iife'] } },
})) as [Rolldown.RolldownOutput];
/** Returns JSON, because Playwright transfers a string much faster than many small objects. */
const READ_PAGE = `(() => { ${output[0].code}; return JSON.stringify(reader.readPage()); })()`;

/** The number of frames after which a page that keeps changing is measured anyway. */
const FRAMES_MAX = 600;

/** Measures the page once it has finished its layout and has not changed for `quietFrames` frames. */
export async function measurePage(page: Page, quietFrames = 2): Promise<MeasuredPage> {
  await page.evaluate(waitUntilQuiet, [quietFrames, FRAMES_MAX] as const);
  return JSON.parse(await page.evaluate<string>(READ_PAGE));
}

/** Runs in the page. */
async function waitUntilQuiet([quietFrames, framesMax]: readonly [number, number]): Promise<void> {
  const isBusy = (): boolean =>
    document.fonts.status === 'loading' ||
    document.querySelector('[data-testid="picture"][aria-busy="true"]') !== null ||
    document.querySelector('[data-form="cards"]:not(:has([data-links]))') !== null ||
    document
      .getAnimations()
      .some(
        (one) => one.playState === 'running' && one.effect?.getTiming().iterations !== Infinity,
      );
  let quiet = 0;
  const observer = new MutationObserver(() => (quiet = 0));
  const changes = { subtree: true, childList: true, attributes: true, characterData: true };
  observer.observe(document.body, changes);
  for (let frames = 0; quiet < quietFrames && frames < framesMax; frames++) {
    await new Promise(requestAnimationFrame);
    quiet = isBusy() ? 0 : quiet + 1;
  }
  observer.disconnect();
  if (isBusy()) throw new Error(`The layout is unfinished after ${framesMax} frames.`);
}
