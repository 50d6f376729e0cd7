/**
 * Opens answers with an empty cache and the CPU throttled 4×. It then opens an article on another origin with
 * 1 and 10 embedded answers, and measures the whole browser's CPU time while they are out of view.
 */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import type { Page } from '@playwright/test';
import { ANSWERS } from '../../src/content/guide/answers/answers.table.ts';
import { writeFigureEmbedCode } from '../../src/model/formats/figures/figureEmbedCode.ts';
import type { Harness } from './Harness.ts';
import { readLoading, throttle } from './measureGuide.ts';

const NAMES = ANSWERS.slice(0, 10).map(({ name }) => name);
const RUNNING = 'figure[data-status]';
/** The browser collects the garbage of the figures' start within this time. */
const SETTLE_MS = 35_000;
const IDLE_MS = 5_000;

export async function measureFigures(harness: Harness): Promise<void> {
  const site = await harness.url();
  const urls = NAMES.map((name) => `${site}guide/answers/${name}.html`);
  for (const url of urls) {
    const page = await harness.newPage();
    await throttle(page);
    await page.goto(url);
    await page.locator(RUNNING).waitFor();
    const runningMs = Math.round(await page.evaluate(() => performance.now()));
    const { textMs: stillMs, layoutShift } = await page.evaluate(readLoading);
    await page.locator('figure[data-status="over"]').waitFor({ timeout: 60_000 });
    const playedMs = Math.round(await page.evaluate(() => performance.now())) - runningMs;
    console.log(JSON.stringify({ url, stillMs, runningMs, playedMs, layoutShift }));
    await page.close();
  }
  for (const count of [0, 1, 10]) await measureArticle(harness, urls.slice(0, count));
}

async function measureArticle(harness: Harness, urls: readonly string[]): Promise<void> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'slotscope-'));
  const text = '<p style="height:100vh">Text</p>';
  const figures = urls.map((url) => writeFigureEmbedCode(`${url}?embed`, 'Figure', 600) + text);
  writeFileSync(
    join(folder.path, 'index.html'),
    `<!doctype html><h1>Article</h1>${figures.join('')}${text}`,
  );
  const page = await harness.newPage();
  await page.goto(await harness.serve(folder.path), { waitUntil: 'commit' });
  const runningMs: number[] = [];
  for (const at of urls.keys()) {
    const startMs = performance.now();
    await page.locator('iframe').nth(at).scrollIntoViewIfNeeded();
    await page.frameLocator('iframe').nth(at).locator(RUNNING).waitFor();
    runningMs.push(Math.round(performance.now() - startMs));
  }
  await page.locator('p').last().scrollIntoViewIfNeeded();
  await setTimeout(SETTLE_MS);
  const beforeS = await readCpuSeconds(page);
  await setTimeout(IDLE_MS);
  const idleCpuMs = Math.round(1_000 * ((await readCpuSeconds(page)) - beforeS));
  const { textMs } = await page.evaluate(readLoading);
  console.log(JSON.stringify({ figures: urls.length, textMs, runningMs, idleCpuMs }));
  await page.close();
}

async function readCpuSeconds(page: Page): Promise<number> {
  const session = await page.context().browser()?.newBrowserCDPSession();
  const { processInfo = [] } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}
