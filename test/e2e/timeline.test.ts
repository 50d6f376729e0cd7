/** Tests the timeline's gestures, details and place in the page. */
import { expect, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import {
  clockOf,
  cursorOf,
  nodeOf,
  openPage,
  rangeButton,
  timelineOf,
  toggleTrack,
} from './controls.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { like, t } from './strings.ts';

test.use({ openDocks: [] });

const HEALED = linkTo({ scenario: 'minority' }, 25);

const detectionOf = (page: Page): Locator => page.locator('[data-bar="detect"]');

async function boxOf(
  part: Locator,
): Promise<NonNullable<Awaited<ReturnType<Locator['boundingBox']>>>> {
  const box = await part.boundingBox();
  if (box === null) throw new Error('the element is not shown');
  return box;
}

async function openHealed(page: Page): Promise<void> {
  await openPage(page, HEALED);
  await expect.poll(() => clockOf(page)).toBe(25);
  await expect(page.locator('[data-look="loss"]')).toBeInViewport();
}

test('the wheel, the menu and a key zoom, and a range button resets the zoom', async ({ page }) => {
  await openHealed(page);
  const width = async (): Promise<number> => (await boxOf(detectionOf(page))).width;
  const framedPx = await width();

  await detectionOf(page).hover();
  await page.mouse.wheel(0, -100);
  await expect.poll(width).toBeGreaterThan(framedPx * 1.2);
  await expect(rangeButton(page, 'failover')).toHaveAttribute('aria-pressed', 'false');
  await page.getByRole('button', { name: t('timeline.tracks') }).click();
  await page.getByRole('menuitem', { name: t('timeline.zoomOut') }).click();
  await expect.poll(width).toBeLessThan(framedPx);
  await cursorOf(page).press('w');
  await expect.poll(width).toBeGreaterThan(framedPx);
  await rangeButton(page, 'failover').click();
  await expect.poll(width).toBe(framedPx);
  expect(await clockOf(page)).toBe(25);
});

test('a bar opens its details and causes, and every track is accessible', async ({ page }) => {
  await openHealed(page);
  const details = page.getByRole('region', { name: t('timeline.track_details') });
  const [length = 'none'] =
    /\d+ ms/.exec(await page.locator('[data-phase="detect"]').innerText()) ?? [];

  await detectionOf(page).click();
  await expect(details.getByRole('row', { name: /^Detection/ })).toContainText(length);
  await expect(details).toContainText(like('timeline.nodePfail', { subject: 'A' }));
  await page.locator('[data-look="lost"]').click();
  await expect(details).toContainText(like('timeline.writeLost'));
  expect(await clockOf(page)).toBe(25);

  for (const track of ['nodes', 'lag', 'fullSyncs', 'migrations', 'events'] as const)
    await toggleTrack(page, track);
  await expect(timelineOf(page)).toContainText(/Lag of B\/1.*Full sync of A.*Node C\/1/);
  expect((await axeOf(page).analyze()).violations).toEqual([]);
});

test('the timeline is a strip outside the Overview, until it is expanded', async ({ page }) => {
  await openHealed(page);
  const height = async (): Promise<number> => (await boxOf(timelineOf(page))).height;
  await page.getByRole('tab', { name: 'Slots' }).click();
  await expect.poll(height).toBeLessThan(56);
  await page.getByRole('button', { name: t('timeline.expand') }).click();
  await expect(detectionOf(page)).toBeVisible();
  await page.getByRole('button', { name: t('timeline.collapse') }).click();
  await expect.poll(height).toBeLessThan(56);
});

test('on a phone, a failover puts the write rows in view, above the lag chart', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openHealed(page);

  await expect(nodeOf(page, 'B/1')).toBeInViewport({ ratio: 1 });
  expect((await boxOf(page.locator('#stage'))).height).toBeGreaterThan(200);
  await expect(timelineOf(page).getByText('Writes, other shards')).toBeInViewport({ ratio: 1 });
  await expect(timelineOf(page).getByText(like('failover.agree_done'))).toBeInViewport({
    ratio: 1,
  });
  expect((await boxOf(timelineOf(page))).y).toBeLessThan(
    (await boxOf(page.getByTestId('replication-lag'))).y,
  );
});

test('the embed name `anatomy` shows one timeline, with its details', async ({ page }) => {
  await page.goto(`./?embed&panels=overview,anatomy#${HEALED}`);

  await expect(timelineOf(page)).toContainText(t('phases.columnPromise'));
  await expect(timelineOf(page)).toHaveCount(1);
});
