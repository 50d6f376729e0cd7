import { expect, type Page } from '@playwright/test';
import { CUT_OFF } from '../../src/content/lessons/failover/cutOff.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

const searchButton = (page: Page) => ui.topBarOf(page).getByRole('button', { name: 'Search' });

test('the first query loads the index, and Enter opens the best answer @costly', async ({
  page,
  context,
}) => {
  const requests: string[] = [];
  page.on('request', (request) => requests.push(request.url()));
  await page.setViewportSize({ width: 1366, height: 650 });
  await ui.openCluster(page);
  await searchButton(page).hover();
  await expect(page.getByRole('tooltip')).toContainText(/Search.*K/);
  await searchButton(page).click();
  await expect(ui.searchField(page)).toBeFocused();
  expect(requests.filter((url) => url.includes('/assets/search-'))).toEqual([]);

  await page.keyboard.type('our replica keeps doing full syncs');
  await expect(page.getByRole('option', { selected: true })).toContainText('Troubleshooting');
  expect((await axeOf(page).include('[role=dialog]').analyze()).violations).toEqual([]);
  const opened = context.waitForEvent('page');
  await page.keyboard.press('Enter');
  await (await opened).waitForURL(/troubleshooting\.html#repeated-full-syncs$/);

  await ui.search(page, 'does a node forward requests?');
  const answer = context.waitForEvent('page');
  await page.getByRole('option', { name: /^Does a node forward a request/ }).click();
  await (await answer).waitForURL(/guide\/answers\/forwarding\.html$/);
});

test('a phone finds nodes, exercises and scenarios, and Escape returns the focus', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await ui.openCluster(page);
  await expect(searchButton(page)).toBeInViewport({ ratio: 1 });
  await searchButton(page).press('Space');
  await ui.searchField(page).fill('B/1');
  await expect(page.getByRole('option').first()).toHaveText('Select B/1');
  await page.keyboard.press('Escape');
  await expect(searchButton(page)).toBeFocused();

  await searchButton(page).click();
  await ui.searchField(page).fill('why do I lose writes?');
  await expect(page.getByRole('option', { name: CUT_OFF.title.en })).toBeVisible();
  await page.getByRole('option', { name: t('topbar.scenario_minority') }).click();
  await expect(ui.dialogOf(page)).toBeHidden();
  await expect(page).toHaveURL(/#s2\./);
});
