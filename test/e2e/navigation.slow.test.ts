/** Back, Forward and reload. `randomActions.slow.test.ts` tests their combinations. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { screenOf } from './screenOf.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('a run that was playing reopens at the time at which it was left', async ({ page }) => {
  await ui.openCluster(page);
  await ui.kill(page, 'A');
  await ui.play(page);
  await ui.waitForClock(page, 5);
  await ui.chooseServer(page, 'Redis 8.8');
  await expect(ui.deploymentButton(page)).toContainText('Redis 8.8');
  // The clock shows the progress of the replay until the new run starts to play.
  await ui.pause(page);
  const leftS = (await ui.clockOf(page)) + 1.5;
  await ui.play(page);
  await ui.waitForClock(page, leftS);

  await page.goBack();
  await expect.poll(() => screenOf(page)).toMatchObject({ server: 'Redis 7.0', killed: ['A'] });
  await expect.poll(() => ui.clockOf(page)).toBeLessThan(leftS);
  expect(await ui.clockOf(page)).toBeGreaterThan(5);

  await page.goForward();
  await expect.poll(() => screenOf(page)).toMatchObject({ server: 'Redis 8.8' });
  await ui.waitForClock(page, leftS);
  await ui.play(page);
  await ui.waitForClock(page, leftS + 2);
  await page.reload();
  await expect.poll(() => screenOf(page)).toMatchObject({ server: 'Redis 8.8' });
  await ui.waitForClock(page, leftS + 2);
});

test('Many runs keeps its experiment and the run behind it across a reload', async ({ page }) => {
  await ui.openCluster(page);
  await ui.kill(page, 'B');
  await ui.command(page, t('runs.title'));
  const view = ui.manyRunsOf(page);
  await expect(page).toHaveURL(/#ask\.[\w-]+$/);
  await view.getByRole('button', { name: t('runs.moreFields') }).click();
  await view.getByRole('textbox', { name: t('runs.seeds'), exact: true }).fill('1000');
  await expect(page).toHaveURL(/#ask\.[\w-]+\?draft$/);
  await ui.press(view, /^Start [\d,]+ runs$/);
  await expect(page).toHaveURL(/#ask\.[\w-]+$/);

  await page.reload();
  await expect(view.getByRole('progressbar')).toBeVisible();
  await page.goBack();
  await expect(view).toBeHidden();
  await expect(ui.nodeOf(page, 'B')).toContainText('killed');

  await page.goForward();
  await ui.backButton(view).click();
  await expect(page).toHaveURL(/#s2\./);
});

test('the Persistence tab shows a master by default, and has a selector', async ({ page }) => {
  await ui.openCluster(page);
  await page.keyboard.press('Escape');
  await ui.openTab(page, 'Persistence');
  const tab = page.getByRole('tabpanel', { name: 'Persistence' });
  await expect(tab).toContainText(t('disk.files', { name: 'A' }));

  await tab.getByRole('combobox', { name: t('stage.shownNode') }).selectOption({ label: 'B/1' });
  await expect(tab).toContainText(t('disk.files', { name: 'B/1' }));
});
