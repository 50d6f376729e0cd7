/**
 * `npm run screenshots` delays replication in the built page, kills a master, and saves the
 * README's animation of the failover. It records in real time, so run it on an idle machine.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { ensurePageIsBuilt } from '../../scripts/build/buildPage.mjs';
import { ensureChromium } from '../../scripts/test/chromium.mjs';
import { ROOT } from '../../bin/run.mjs';
import { animatedPng, type Shot } from './animatedPng.ts';
import { IS_FAILOVER_OVER, SECONDS, waitForClock, waitUntil } from './drivePage.ts';
import type { Harness } from './Harness.ts';

const PICTURES = [
  ['light', 'docs/slotscope.png'],
  ['dark', 'docs/slotscope-dark.png'],
] as const;
/** Time for the replicas to sync. */
const SETTLED_S = 7;
/** How long the replicas lag before the kill. */
const LAGGING_S = 3;
/** How long the animation runs before the kill and after the failover, and then stands still. */
const SHOWN_MS = { before: 1_200, after: 1_800, still: 3_000 };
const FRAME_MS = 110;
/** The position of the replication delay slider that stands for 200 ms. */
const DELAY_STOP = '4';

async function delayReplication(page: Page): Promise<void> {
  await waitForClock(page, SETTLED_S);
  const slider = page.getByRole('slider', { name: 'Replication delay' });
  await slider.fill(DELAY_STOP);
  await slider.blur();
  await waitForClock(page, Number(await page.evaluate(SECONDS)) + LAGGING_S);
}

/** Kills master A with the button on its card, and waits until its replica has replaced it. */
async function failOver(page: Page): Promise<void> {
  const card = page.getByTestId('node-card').first();
  await card.hover({ position: { x: 20, y: 12 } });
  await page.waitForTimeout(SHOWN_MS.before);
  await card.getByRole('button', { name: 'Kill A' }).click();
  await page.mouse.move(0, 0);
  await waitUntil(page, IS_FAILOVER_OVER);
  await page.waitForTimeout(SHOWN_MS.after);
}

/** Takes screenshots while `action` runs. */
async function record(page: Page, action: Promise<void>): Promise<readonly Shot[]> {
  const session = await page.context().newCDPSession(page);
  const taken: { readonly png: string; readonly atMs: number }[] = [];
  session.on('Page.screencastFrame', ({ data: png, sessionId }) => {
    const atMs = performance.now();
    if (atMs - (taken.at(-1)?.atMs ?? 0) >= FRAME_MS) taken.push({ png, atMs });
    // The last frame may arrive after the session has ended.
    session.send('Page.screencastFrameAck', { sessionId }).catch(() => {});
  });
  await session.send('Page.startScreencast', { format: 'png', everyNthFrame: 2 });
  await action;
  await session.detach();
  return taken.map(({ png, atMs }, at) => ({
    png,
    lastsMs: (taken[at + 1]?.atMs ?? atMs + SHOWN_MS.still) - atMs,
  }));
}

export async function takeScreenshots(harness: Harness): Promise<void> {
  if (!(await ensureChromium()) || !(await ensurePageIsBuilt())) process.exit(1);
  for (const [colorScheme, path] of PICTURES) {
    const page = await harness.newPage({ colorScheme });
    await page.addInitScript(() => localStorage.setItem('slotscope.slowMotion', '"never"'));
    await harness.openPage(2, page);
    await delayReplication(page);
    const shots = await record(page, failOver(page));
    await page.goto('about:blank');
    const file = await animatedPng(page, shots);
    writeFileSync(join(ROOT, path), file);
    console.log(`${path}: ${shots.length} frames, ${file.length} bytes`);
    await page.close();
  }
}
