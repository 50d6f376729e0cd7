import { expect, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

const menuOf = (page: Page, name: string) => page.getByRole('combobox', { name, exact: true });

async function expectAccessible(page: Page): Promise<void> {
  expect((await axeOf(page).include('[role="dialog"]').analyze()).violations).toEqual([]);
}

test('the gallery opens a finished day of random failures, also after a reload', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.experimentButton(page).click();
  const card = ui.buttonOf(page, new RegExp(t('runs.gallery_availability')));
  await expect(card.locator('path').first()).toBeAttached();
  await expectAccessible(page);

  await card.click();
  await expect(ui.verdictOf(page)).toContainText(/mean downtime per day falls.*30 runs/);
  await expect(ui.plotOf(page)).toContainText(/99 %.*99\.9 %.*100 %/);
  await expect(page.getByRole('img', { name: like('runs.stripLabel') })).toBeInViewport({
    ratio: 1,
  });
  await expect(ui.buttonOf(page, t('runs.watchOutage'))).toBeVisible();
  await expectAccessible(page);
  await page.reload();
  await expect(ui.verdictOf(page)).toContainText('mean downtime per day falls');

  await test.step('longer runs have an estimate before the first one ends, and can be stopped', async () => {
    await menuOf(page, t('runs.measureOver')).selectOption('240 h');
    await expect(ui.verdictOf(page)).toContainText(/^0 of 30 runs, about \d+ \w+ left/);
    expect(await ui.runsDone(page)).toBeGreaterThan(0);
    await ui.stopRunsButton(page).click();
    await expect(ui.verdictOf(page)).toContainText(t('runs.stoppedEarly'));
  });

  await test.step('Back leads to the gallery, which lists the changed experiment', async () => {
    await page.goBack();
    const own = page.getByRole('region', { name: t('runs.ownExperiments') });
    await expect(own.getByRole('listitem')).toHaveCount(1);
    await page.reload();
    await ui.buttonOf(own, /^Availability against/).click();
    await expect(menuOf(page, t('runs.measureOver'))).toHaveValue(String(240 * 3_600e6));
  });
});

test('five actions plot gossip against the cluster size, and a metric sets up its workload @costly', async ({
  page,
}) => {
  await ui.openCluster(page);

  await ui.experimentButton(page).click();
  await ui.buttonOf(page, t('runs.newExperiment')).click();
  await menuOf(page, t('runs.whatHappens')).selectOption('none');
  await menuOf(page, t('runs.vary')).selectOption('masters');
  await menuOf(page, t('runs.measure')).selectOption('busBytesPerSecond');

  await expect(ui.verdictOf(page)).toContainText(/bus bytes .* grows with the number of masters/);
  await menuOf(page, t('runs.measure')).selectOption('staleReadPercent');
  const needs = ui.manyRunsOf(page).getByText(like('runs.addedNeeds'));
  await expect(needs).toContainText('Reads from replicas');
  await menuOf(page, t('runs.measure')).selectOption('info.used_memory');
  await expect(ui.basisOf(page)).not.toContainText('100 keys');
  await expect(ui.plotOf(page)).toContainText('used_memory');
});
