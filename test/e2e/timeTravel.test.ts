import { expect } from '@playwright/test';
import {
  chooseFault,
  clickNode,
  clockOf,
  kill,
  openCluster,
  openPaused,
  play,
  playButton,
  rowOf,
  runUntil,
  scrubBack,
  waitForClock,
} from './controls.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';

test('scrubbing back and acting there makes a branch; the old future stays', async ({ page }) => {
  await openCluster(page);
  const killedS = await clockOf(page);
  await kill(page, 'B');
  await runUntil(page, 'promotion');
  await expect(rowOf(page, 'B/1')).toContainText('master');

  await scrubBack(page, killedS);
  await expect(rowOf(page, 'B')).not.toContainText('killed');
  await chooseFault(page, 'Kill a node', /^Kill C /);
  await expect(page.getByText(t('notices.branched'))).toBeVisible();
  await expect(page.getByRole('button', { name: 'Branch: branch 1' })).toBeVisible();
  await expect(rowOf(page, 'C')).toContainText('killed');

  await page.getByRole('button', { name: 'Branch: branch 1' }).click();
  await page.getByRole('menuitemcheckbox', { name: /main/ }).click();
  await expect(page.getByRole('button', { name: 'Branch: main' })).toBeVisible();
  await expect(rowOf(page, 'B')).toContainText('killed');
  await expect(rowOf(page, 'B/1')).toContainText('master');
  await expect(rowOf(page, 'C')).not.toContainText('killed');
});

test('a click on the strip of the whole run goes to that moment, and keys go on from there', async ({
  page,
}) => {
  await openCluster(page);
  const head = await clockOf(page);
  const overview = page.getByRole('slider', { name: t('timeline.minimap') });
  const { x, y, width, height } = (await overview.boundingBox()) ?? {
    x: 0,
    y: 0,
    width: 0,
    height: 0,
  };
  await page.mouse.click(x + width / 4, y + height / 2);
  await expect.poll(() => clockOf(page)).toBeCloseTo(head / 4, 1);
  await expect(overview).toBeFocused();
  await page.keyboard.press('Shift+ArrowRight');
  await expect.poll(() => clockOf(page)).toBeCloseTo(head * 0.35, 1);
  await page.mouse.click(x + width - 1, y + height / 2);
  await expect.poll(() => clockOf(page)).toBeGreaterThanOrEqual(head);
  await expect(page.getByTestId('clock')).not.toContainText(t('topbar.lookingBack'));
});

test('pause holds the clock, steps move it by one event, and run-until stops at what it names', async ({
  page,
}) => {
  await openCluster(page);
  await play(page);
  await page.keyboard.press('Space');
  await expect(playButton(page)).toBeVisible();
  const clock = page.getByTestId('clock');
  await page.keyboard.press('m');
  await expect(clock).toHaveText(/\d\d:\d\d\.\d{6}$/);
  const at = await clock.innerText();
  await page.keyboard.press('m');
  await expect(clock).not.toHaveText(at);
  await page.keyboard.press(',');
  await page.keyboard.press('End');

  await clickNode(page, 'A');
  await page.keyboard.press('k');
  await runUntil(page, 'promotion');
  await expect(rowOf(page, 'A/1')).toContainText('master');
  await playButton(page).click();
  await waitForClock(page, (await clockOf(page)) + 0.2);
});

test('a step by message shows the next one before it arrives; back and again repeat it', async ({
  page,
}) => {
  await openPaused(page, 'three', 3);
  await kill(page, 'B');
  await runUntil(page, 'FAIL');
  const next = page.getByRole('status').filter({ hasText: 'Next to arrive' });

  const press = async (key: string): Promise<void> => {
    const before = await next.allInnerTexts();
    await page.keyboard.press(key);
    await expect.poll(() => next.allInnerTexts()).not.toEqual(before);
  };

  await press('m');
  // Heartbeats may arrive before the FAIL message.
  while (!/FAIL B, \S+ to \S+/.test(await next.innerText())) await press('.');
  const first = await next.innerText();
  await press('.');
  await press(',');
  await expect(next).toHaveText(first);
});
