import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

test('a lab gives the reason and then the line, and keeps its ticks across a reload', async ({
  page,
}) => {
  await page.goto('./#replication-lab');
  const steps = ui.stepsOf(page);
  await ui.press(page, t('labSteps.why'));
  await ui.enter(ui.terminalOf(page), 'redis-server --daemonize yes');
  await expect(steps).toContainText(t('labSteps.reason_fewServers', { found: 1, needed: 2 }));

  await ui.press(page, t('labSteps.lines'));
  await expect(steps).toContainText('redis-server --port 6380');
  await ui.runStepButton(page).click();
  const tick = steps.getByRole('button', { name: t('steps.done', { number: 1 }) });
  await expect(tick).toBeVisible();

  await page.reload();
  await expect(tick).toBeVisible();
  await expect(ui.terminalOf(page)).toContainText('redis-server --port 6380');
});

test('the Compose lab starts its project with the offered line, and explains the mistake @costly', async ({
  page,
}) => {
  await page.goto('./#compose-lab');
  const steps = ui.stepsOf(page);
  await ui.press(page, t('labSteps.why'));
  await ui.press(page, t('labSteps.lines'));
  // The lab checks its step four times a second, and finds the project once its files are written.
  await expect(steps).toContainText('docker compose --project-directory');
  await ui.runStepButton(page).click();
  await expect(steps.getByRole('button', { name: t('steps.done', { number: 1 }) })).toBeVisible();

  await ui.press(page, t('labSteps.why'));
  await expect(steps).toContainText('monitors a loopback address');
});
