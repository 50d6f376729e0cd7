/**
 * Measures the time and the memory that a video takes: the run of one failover at each length, as
 * MP4 and as GIF, and a lesson with 200 nodes.
 */
import { readFileSync } from 'node:fs';
import { loadavg } from 'node:os';
import type { Page } from '@playwright/test';
import { LENGTHS_S } from '../../src/content/lessons/rendering/fitScenes.ts';
import * as ui from '../../test/e2e/ui.ts';
import type { Harness } from './Harness.ts';
import { FAILOVER_LESSON, makeSharedVideo, makeVideo, type MadeVideo } from './lessonVideo.ts';
import { report } from './results.ts';

const SAMPLE_MS = 1_000;

export async function measureVideo(harness: Harness): Promise<void> {
  for (const format of ['MP4', 'GIF'])
    for (const lengthS of LENGTHS_S)
      await measureOne(harness, `6 nodes, ${format}`, async (page) => {
        await ui.openAfterKill(page, 'A', 12);
        await ui.shareButton(page).click();
        return makeSharedVideo(page, [format, `${lengthS} s`]);
      });
  const world = { ...FAILOVER_LESSON.world, masters: 100, settled: true };
  await measureOne(harness, '200 nodes, MP4', async (page) =>
    makeVideo(await harness.openPage(0, page), { ...FAILOVER_LESSON, world }, false),
  );
}

async function measureOne(
  harness: Harness,
  video: string,
  make: (page: Page) => Promise<MadeVideo>,
): Promise<void> {
  const page = await harness.newPage({ baseURL: await harness.url(), serviceWorkers: 'block' });
  page.setDefaultTimeout(300_000);
  let peakMb = 0;
  const sample = async (): Promise<void> => {
    const { memoryMb } = await readLargestProcess(page);
    peakMb = Math.max(peakMb, memoryMb);
  };
  const timer = setInterval(() => void sample().catch(() => {}), SAMPLE_MS).unref();
  const { bytes, ...times } = await make(page);
  clearInterval(timer);
  const { cpuS } = await readLargestProcess(page);
  report({ video, ...times, cpuS, bytes: bytes.length, peakMb, load: loadavg()[0] });
  await page.context().close();
}

interface ProcessUse {
  readonly memoryMb: number;
  /** The CPU time since the process started. Other programs affect it less than the elapsed time. */
  readonly cpuS: number;
}

/** Describes the browser's process with the most resident memory. It needs Linux. */
async function readLargestProcess(page: Page): Promise<ProcessUse> {
  const session = await page.context().browser()?.newBrowserCDPSession();
  const { processInfo = [] } = (await session?.send('SystemInfo.getProcessInfo')) ?? {};
  await session?.detach();
  const uses = processInfo.map(({ id, cpuTime }) => {
    const sizeKb = Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[1]);
    return { memoryMb: Math.round(sizeKb / 1_024), cpuS: cpuTime };
  });
  return uses.reduce((largest, one) => (one.memoryMb > largest.memoryMb ? one : largest));
}
