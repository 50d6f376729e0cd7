/** Lessons and figures stop at the messages that they teach. */
import { expect, type Locator } from '@playwright/test';
import { advanceUntil } from './advanceUntil.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

const labelsIn = (picture: Locator, type: string): Locator =>
  picture.locator(`[data-message="${type}"][data-tone]`);

test('a clicker steps from a failure report to the FAIL broadcast, and back @costly', async ({
  page,
}) => {
  await page.goto('./#takeover/3');
  const bar = ui.lessonBarOf(page);
  const mesh = ui.meshOf(page);
  await expect(labelsIn(mesh, 'ping')).toHaveText(['A is PFAIL']);

  await advanceUntil(bar, 'broadcasts FAIL');
  await expect(labelsIn(mesh, 'fail')).toHaveCount(4);

  await page.keyboard.press('PageUp');
  await expect(labelsIn(mesh, 'fail')).toHaveCount(0);
  await expect(labelsIn(mesh, 'ping')).toHaveText(['A is PFAIL']);
});

test('a lesson file with the older part `ring` shows the mesh', async ({ page }) => {
  await page.goto('./#strangers/2');
  await expect(labelsIn(ui.meshOf(page), 'meet')).toHaveText(['MEET']);
  const steps = [{ shows: ['ring'], text: 'Each line is a link.' }];
  const lesson = { name: 'old', title: 'Old', opensAtS: 4, steps, goal: { event: 'node.pfail' } };

  await ui.dropFile(page, JSON.stringify(lesson));

  await expect(ui.meshOf(page).getByText('C/1', { exact: true })).toBeVisible();
});

test('with reduced motion, a figure waits at the hello that a server relays @costly', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./guide/sentinel.html');
  const figure = page.locator('#sentinel-discovery');
  await ui.loadFigure(figure);

  await ui.figureActionOf(figure).click();

  await expect(ui.figureCaptionOf(figure)).toContainText('has published a hello');
  await expect(labelsIn(figure.locator('.live'), 'hello')).toContainText(['hello', 'named S3']);
});
