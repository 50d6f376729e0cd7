/** An author makes a figure in *Share*, and an article on another origin embeds it. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Frame, type Page } from '@playwright/test';
import { EMBED_WORDS } from '../../src/page/site/embed/embedWords.ts';
import { WORDS } from '../../src/page/site/words.ts';
import { FIGURE_WORDS } from '../../src/page/views/dialogs/share/figure/figureWords.ts';
import { RUN } from '../support/recordedLesson.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

let article = '';
const blog = createServer((_, response) =>
  response.setHeader('Content-Type', 'text/html; charset=utf-8').end(article),
);
test.beforeAll(() => once(blog.listen(0, '127.0.0.1'), 'listening'));
test.afterAll(() => blog.close().closeAllConnections());

/** Opens an article with this code on a phone, and returns the figure's frame. */
async function publish(page: Page, code: string): Promise<Frame> {
  article = `<!doctype html><link rel="icon" href="data:,"><body style="margin:0">${code}`;
  await page.setViewportSize({ width: 360, height: 800 });
  await page.goto(`http://127.0.0.1:${(blog.address() as AddressInfo).port}/`);
  await expect(page.frameLocator('iframe').getByRole('figure')).toHaveAttribute('data-status');
  return page.frames()[1] as Frame;
}

async function codeIn(page: Page): Promise<string> {
  const field = page.getByLabel(EMBED_WORDS.code.en);
  await expect(field).toHaveValue(/^<iframe/);
  return field.inputValue();
}

/** Returns the room that is left below and beside the figure. */
function spareRoom(frame: Frame): Promise<readonly number[]> {
  return frame.evaluate(() => [
    Math.floor(innerHeight - (document.querySelector('figure')?.offsetHeight ?? Infinity)),
    innerWidth - document.documentElement.scrollWidth,
  ]);
}

async function openFigureForm(page: Page): Promise<void> {
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: RUN.inputs }, 9));
  await ui.shareButton(page).click();
  await ui.shareButtonOf(page, t('share.as_figure')).click();
}

const choose = (page: Page, field: keyof typeof FIGURE_WORDS, label: string): Promise<unknown> =>
  ui.dialogOf(page).getByRole('combobox', { name: FIGURE_WORDS[field].en }).selectOption({ label });

test('a figure with a control fits an article at 360 px, and its title stays text', async ({
  page,
}) => {
  const title = 'Is <b>A</b> "safe"?';
  await openFigureForm(page);
  await choose(page, 'control', 'min-replicas-to-write');
  await ui.dialogOf(page).getByPlaceholder('What happens').fill(title);
  await page.keyboard.press('Tab');
  const code = await codeIn(page);
  const frame = await publish(page, code);

  await expect(frame.getByRole('heading')).toHaveText(title);
  await frame.getByRole('button', { name: 'Promotion' }).click();
  await expect(frame.getByText('is promoted to master').first()).toBeVisible();
  await frame.getByRole('radio', { name: '1' }).check();
  await expect(frame.getByRole('figure')).toHaveAttribute('data-status', /paused|over/);
  await expect.poll(() => spareRoom(frame)).toEqual([expect.closeTo(2, -0.5), 0]);
  // Without the script, the iframe keeps the height of its attribute.
  await page.evaluate(() => document.querySelector('iframe')?.style.removeProperty('height'));
  await expect.poll(async () => (await spareRoom(frame))[0]).toBeGreaterThan(10);

  const opened = page.context().waitForEvent('page');
  await frame.getByRole('link', { name: WORDS.open.en }).click();
  await expect(await opened).toHaveURL(/#s2\./);
  await (await opened).waitForLoadState();
  await (await opened).close();
});

test('the lag chart and the slot calculator are figures on their own @costly', async ({ page }) => {
  await openFigureForm(page);
  const preview = page.frameLocator(`[title="${FIGURE_WORDS.preview.en}"]`);
  await choose(page, 'picture', FIGURE_WORDS.slotCalculator.en);
  await codeIn(page);
  await preview.getByPlaceholder('Type a key').fill('foo');
  await expect(preview.getByRole('status')).toContainText(/12.?182.*C/);

  await choose(page, 'picture', FIGURE_WORDS.lagChart.en);
  await codeIn(page);
  await preview.getByRole('button', { name: 'Promotion' }).click();
  await expect(preview.locator('[data-path="breaks"]').first()).toHaveAttribute('d', /^M/);
});

test('an answer gives the code of its figure, and a damaged figure says so @costly', async ({
  page,
}) => {
  await page.goto('./guide/figure.html#f1.abc.def');
  await expect(ui.alertOf(page)).toHaveText(EMBED_WORDS.damaged.en);

  await page.goto('./guide/answers/consistency.html');
  await page.getByText(EMBED_WORDS.embed.en).click();
  const frame = await publish(page, await codeIn(page));

  await expect(ui.topBarOf(frame.locator('body'))).toBeHidden();
  await expect.poll(() => spareRoom(frame)).toEqual([expect.closeTo(2, -0.5), 0]);
});
