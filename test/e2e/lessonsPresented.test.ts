/**
 * Tests what presentation mode shows to a class with phones. The site has a hostname here, as it
 * would for other devices on a network.
 */
import { expect, type Page } from '@playwright/test';
import { CHROMIUM_FLAGS, findChromium } from '../../scripts/test/chromium.mjs';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

const executablePath = await findChromium();
const args = [...CHROMIUM_FLAGS, '--host-resolver-rules=MAP class.test 127.0.0.1'];

test.use({
  viewport: { width: 1280, height: 720 },
  launchOptions: { args, ...(executablePath ? { executablePath } : {}) },
});

async function present(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await expect(ui.lessonBarOf(page)).toHaveAttribute('data-state', 'question');
  await page.keyboard.press('z');
}

test('a QR code links to each step if others can open the page @costly', async ({
  page,
  baseURL,
}) => {
  const site = new URL(baseURL ?? '');
  site.hostname = 'class.test';
  await present(page, `${site.href}#takeover`);
  const code = page.getByRole('figure');
  await expect(code).toContainText(`${site.host}${site.pathname}#takeover`);
  await expect(ui.qrCodeOf(code)).toBeVisible();
  await page.evaluate(() => {
    location.hash = 'takeover/3';
  });
  await expect(code).toContainText('#takeover/3');
  const picture = ui.pictureOf(page);
  await expect(picture).toHaveAttribute('data-form', 'mesh');
  const [mesh, invitation] = await Promise.all([picture.boundingBox(), code.boundingBox()]);
  expect(invitation?.x).toBeGreaterThanOrEqual((mesh?.x ?? 0) + (mesh?.width ?? Infinity));
});

test('where phones cannot open the page, the presenter can ask why @costly', async ({ page }) => {
  await present(page, './#takeover');
  const notice = page.getByText(t('lesson.qrOnlyHere'));
  const why = page.getByRole('button', { name: t('lesson.qrMissing') });
  await expect(why).toBeVisible();
  await expect(notice).toBeHidden();
  await why.click();
  await expect(notice).toBeVisible();
  await expect(page.getByRole('figure')).toBeHidden();
  const bar = ui.lessonBarOf(page);
  await page.evaluate(() => {
    location.hash = 'takeover/3';
  });
  await expect(bar.getByRole('list', { name: like('lesson.steps', { at: 3 }) })).toBeVisible();
  await expect(notice).toBeHidden();
  const lesson = { name: 'mine', title: 'Mine', opensAtS: 5, steps: [{ says: 'My own.' }] };
  await ui.dropFile(page, JSON.stringify({ ...lesson, goal: { event: 'node.pfail' } }));
  await expect(page.getByText('My own.')).toBeVisible();
  await expect(page).toHaveURL(/slotscope\/#l1\./);
  await ui.qrButton(page).click();
  await expect(notice).toBeVisible();
  await page.reload();
  await expect(page.getByText('My own.')).toBeVisible();
});

test('a show of hands runs while the question is displayed', async ({ page }) => {
  await present(page, './#takeover');
  const answers = ui.lessonBarOf(page).getByRole('group');
  const button = ui.showOfHandsButton(page);
  const questionPx = (): Promise<number> =>
    answers.locator('legend').evaluate((one) => Number.parseFloat(getComputedStyle(one).fontSize));
  await expect(button).toBeVisible();
  const before = await questionPx();
  await button.click();
  await expect.poll(questionPx).toBeGreaterThan(1.5 * before);
  await expect(ui.killAButton(page)).toBeVisible();
  await expect(answers).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(answers).toBeHidden();
});

test('a lesson shows that it is simulating until the worker answers @costly', async ({ page }) => {
  await present(page, './#takeover');
  await page.keyboard.press('1');
  const bar = ui.lessonBarOf(page);
  await expect(bar).toHaveAttribute('data-state', 'waiting');
  await page.evaluate('Worker.prototype.postMessage = () => {}; undefined');

  await ui.killAButton(bar).click();

  await expect(bar.getByRole('progressbar')).toBeVisible();
  await expect(bar.getByRole('button', { name: t('lesson.working') })).toBeVisible();
  await expect(bar).not.toContainText(t('lesson.still'));
});
