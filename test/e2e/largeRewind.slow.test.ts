/** Tests rewinding with checkpoints in the origin private file system, and cancelling a seek. */
import { expect, type Page } from '@playwright/test';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import { RUN_US_MAX } from '../../src/model/protocol/limits.ts';
import { largeSetup } from '../../tools/benchmarks/largeHostBenchmark.ts';
import { DEFAULT_RUN } from '../support/defaultRun.ts';
import { HostBench } from '../support/hostBench.ts';
import { ask, EXPOSE_WORKER } from './exposeWorker.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

const OPENING = { setup: largeSetup(151), inputs: [], atUs: 500_000 };

/** Counts the bytes that a worker reads from files. */
const COUNT_READS = `{
  const { read } = FileSystemSyncAccessHandle.prototype;
  FileSystemSyncAccessHandle.prototype.read = function (...given) {
    const count = read.apply(this, given);
    self.bytesRead += count;
    return count;
  };
  self.bytesRead = 0;
}`;

async function hashAt(page: Page, atUs: number): Promise<string> {
  await ask(page, 'transport.seek', { atUs });
  return ask(page, 'run.hash', null);
}

function filesOf(page: Page): Promise<string[]> {
  return page.evaluate(
    'navigator.storage.getDirectory().then((all) => Array.fromAsync(all.keys()))',
  );
}

/** Opens the smallest heavy run, paused. Returns the same run in Node. */
async function openHeavyRun(page: Page): Promise<HostBench> {
  const bench = new HostBench(engineApi);
  bench.get('run.open', OPENING);
  await page.addInitScript(EXPOSE_WORKER);
  await page.goto(`./#${bench.get('run.link', null)}`);
  await expect(ui.nodesOf(page)).toBeAttached();
  await expect.poll(() => ui.clockOf(page)).toBe(0.5);
  return bench;
}

test('a heavy run is restored exactly from its file, which is deleted once it is unused', async ({
  page,
  context,
}) => {
  const bench = await openHeavyRun(page);
  const [worker] = page.workers();
  await worker?.evaluate(COUNT_READS);
  await expect.poll(() => filesOf(page)).toHaveLength(1);
  const files = await filesOf(page);
  const other = await context.newPage();
  await openHeavyRun(other);
  await expect.poll(() => filesOf(page)).toHaveLength(2);

  // Rewinding stores the furthest state, and the later seeks start from that checkpoint.
  for (const atUs of [1_000_000, 100_000, 1_000_000, 1_500_000]) {
    bench.get('transport.seek', { atUs });
    expect(await hashAt(page, atUs)).toBe(bench.get('run.hash', null));
  }
  expect(await worker?.evaluate('bytesRead')).toBeGreaterThan(5e6);

  await ask(other, 'run.open', { setup: DEFAULT_RUN, inputs: [], atUs: 0 });
  await expect.poll(() => filesOf(other)).toEqual(files);
  await other.close();
  await page.close();
  const later = await context.newPage();
  await ui.openPage(later);
  await expect.poll(() => filesOf(later)).toEqual([]);
});

test.describe(() => {
  test.use({ hasTouch: true });

  test('a long seek shows its progress, and Escape or a tap cancels it', async ({ page }) => {
    await openHeavyRun(page);
    const seek = ui.seekProgressOf(page);
    const button = seek.getByRole('button', { name: t('topbar.cancelSeek') });
    for (const cancel of [() => page.keyboard.press('Escape'), () => button.tap()]) {
      // This seek would take far longer than the test's timeout.
      const answered = ask(page, 'transport.seek', { atUs: RUN_US_MAX });
      await expect(seek.getByRole('progressbar')).toHaveAttribute('value', /^[1-9]/);
      expect((await seek.boundingBox())?.y).toBeGreaterThan(
        (await ui.pictureOf(page).boundingBox())?.y ?? Infinity,
      );
      await cancel();
      await answered;
      await expect(seek).toBeHidden();
      await expect(ui.playButton(page)).toBeVisible();
    }
  });
});
