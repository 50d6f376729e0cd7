import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { PHONE } from './layout/layoutFaults.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ viewport: { width: 1366, height: 768 }, openDocks: [] });

test('the first screen leads to the manual and to Learn', async ({ page }) => {
  await ui.openCluster(page);
  await ui.moreButton(page).click();
  await expect(ui.menuItemOf(page, 'Manual')).toHaveAttribute('href', 'manual/index.html');
  await page.keyboard.press('Escape');
  await expect(ui.moreButton(page)).toBeFocused();
  const box = await (await ui.openLearn(page)).boundingBox();
  expect(box && box.y + box.height).toBe(768);
});

test('a topic has an address, and its exercises, demo and scenarios lead back to it @costly', async ({
  page,
}) => {
  const learn = ui.learnSheetOf(page);
  const button = (name: string | RegExp) => learn.getByRole('button', { name });
  const teach = async (name: string): Promise<void> => {
    await button('Teach this').click();
    await ui.chooseItem(page, name);
  };
  const back = ui.previousButton(ui.topBarOf(page));
  await page.goto('./#learn/sentinel');
  await expect(learn.getByRole('link', { name: /^How many Sentinels/ })).toHaveAttribute(
    'href',
    'guide/answers/three-sentinels.html',
  );
  await button('Partitions and split brain').click();
  await page.goBack();
  await expect(learn.getByRole('heading', { name: 'Sentinel', exact: true })).toBeVisible();
  await page.goForward();

  await expect(back).toHaveCount(0);
  await button(/^Split brain: two masters/).click();
  await expect(page).toHaveURL(/#s2\./);
  await back.click();
  await expect(page).toHaveURL(/#learn\/partitions$/);
  await page.keyboard.press('Escape');
  await expect(learn).toBeHidden();
  await page.keyboard.press('Escape');
  await teach('Present a 10-minute demo');
  await expect(page).toHaveURL(/#returner$/);
  await expect(page.locator('html')).toHaveAttribute('data-presenting');
  await page.keyboard.press('z');
  await ui.previousButton(page).click();
  await expect(page).toHaveURL(/#learn\/partitions$/);

  await teach('Assign its exercises');
  await expect(page.getByRole('checkbox', { checked: true })).toHaveCount(4);
});

test('a mode keeps its run, whose actions can be undone and redone @costly', async ({ page }) => {
  const mode = (name: string) => ui.buttonOf(ui.topBarOf(page), name);
  await ui.openCluster(page);
  await ui.kill(page, 'A');
  await mode('Sentinel').click();
  await expect(mode('Sentinel')).toHaveAttribute('aria-pressed', 'true');
  await mode('Cluster').click();
  await expect(ui.nodeOf(page, 'A')).toContainText('killed');
  await expect.poll(() => ui.clockOf(page)).toBe(4);

  await page.getByRole('button', { name: 'Undo: Kill (A)' }).click();
  await expect(ui.nodeOf(page, 'A')).not.toContainText('killed');
  await page.keyboard.press('Control+Shift+Z');
  await expect(ui.nodeOf(page, 'A')).toContainText('killed');
  await page.keyboard.press('Control+z');
  await expect(ui.nodeOf(page, 'A')).not.toContainText('killed');

  await page.keyboard.press('/');
  await ui.consoleLine(page).press('x');
  await ui.consoleLine(page).press('ControlOrMeta+z');
  await expect(ui.consoleLine(page)).toHaveValue('');

  await ui.chooseMore(page, 'Start with one server');
  await expect(ui.cardsOf(page)).toHaveCount(1);
  await expect(mode('Replication')).toHaveAttribute('aria-pressed', 'true');
});

/** Runs in the page. Makes the worker report a rewound run that plays slower than real time. */
function reportSlowReplay(): void {
  globalThis.Worker = class extends Worker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options);
      this.addEventListener(
        'message',
        ({ data }: MessageEvent<{ name?: string; payload: object }>) => {
          if (data.name === 'transport.state')
            Object.assign(data.payload, { playing: true, behind: true, pace: 0.5, headUs: 60e6 });
        },
      );
    }
  };
}

test('the clock has one caption, and the note about the past comes first @costly', async ({
  page,
}) => {
  const caption = (text: string) => page.getByText(text, { exact: true });
  await page.addInitScript(reportSlowReplay);
  await ui.openCluster(page);
  await expect(caption(t('topbar.lookingBack'))).toBeVisible();
  await page.setViewportSize(PHONE.size);

  await expect(caption(t('topbar.slow'))).toBeHidden();
  await expect(caption(t('topbar.lookingBack'))).toBeVisible();
});

test('the bar marks each place, and names the deployment only in Play @costly', async ({
  page,
}) => {
  const bar = ui.topBarOf(page);
  const current = bar.locator('[aria-current="page"]');
  await ui.openCluster(page);
  await expect(current).toHaveText('Play');
  await expect(ui.deploymentButton(bar)).toHaveText('3 shards, Redis 7.0');

  for (const [place, content] of [
    ['Learn', ui.learnSheetOf(page)],
    ['Test', ui.testPageOf(page)],
    ['Experiment', ui.manyRunsOf(page)],
  ] as const) {
    await ui.press(bar, new RegExp(`^${place}`));
    await expect(content).toBeVisible();
    await expect(current).toHaveText(place);
    await expect(bar).not.toContainText(/Redis|Cluster/);
    // The bar's menu does not close the page.
    await ui.chooseMore(page, 'Light');
    await expect(content).toBeVisible();
  }
  // On a fast machine, the experiment may have ended already.
  await ui.stopRunsButton(page).evaluateAll((all: HTMLElement[]) => all[0]?.click());

  await ui.playgroundButton(bar).click();
  await expect(ui.dialogOf(page)).toHaveCount(0);
  await ui.chooseServer(page, 'Valkey 9.1');
  await expect(ui.deploymentButton(bar)).toHaveText('3 shards, Valkey 9.1');
  await ui.shareButton(bar).click();
  await ui.presentButton(ui.dialogOf(page)).click();
  await expect(ui.presentationOf(page)).toBeVisible();
  await expect(ui.dialogOf(page)).toHaveCount(0);
});
