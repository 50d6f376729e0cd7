/** Tests the timeline's gestures, details and place in the page. */
import { expect, type Locator, type Page } from '@playwright/test';
import { sampleOf } from '../support/sampleOf.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { A_REPLACED, like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

const HEALED = linkTo({ scenario: 'minority' }, 25);

async function boxOf(
  part: Locator,
): Promise<NonNullable<Awaited<ReturnType<Locator['boundingBox']>>>> {
  const box = await part.boundingBox();
  if (box === null) throw new Error('the element is not shown');
  return box;
}

async function openHealed(page: Page): Promise<void> {
  await ui.openAt(page, HEALED, 25);
  await ui.expandTimeline(page);
  await expect(page.locator('[data-look="loss"]')).toBeInViewport();
}

test('the timeline zooms and resets', async ({ page }) => {
  await openHealed(page);
  const width = async (): Promise<number> => (await boxOf(ui.detectionOf(page))).width;
  const framedPx = await width();

  await ui.detectionOf(page).hover();
  await page.mouse.wheel(0, -100);
  await expect.poll(width).toBeGreaterThan(framedPx * 1.2);
  await expect(ui.rangeButton(page, 'failover')).toHaveAttribute('aria-pressed', 'false');
  await ui.tracksButton(page).click();
  await ui.chooseItem(page, t('timeline.zoomOut'));
  await expect.poll(width).toBeLessThan(framedPx);
  await ui.cursorOf(page).press('w');
  await expect.poll(width).toBeGreaterThan(framedPx);
  await ui.rangeButton(page, 'failover').click();
  await expect.poll(width).toBe(framedPx);
  expect(await ui.clockOf(page)).toBe(25);
});

test('a bar opens its details and causes, and every track is accessible', async ({ page }) => {
  await openHealed(page);
  const details = ui.detailsTrackOf(page);
  const [length = 'none'] = /\d+ ms/.exec(await ui.agreementOf(page).innerText()) ?? [];

  await ui.detectionNameOf(page).click();
  await ui.detectionNameOf(page).click();
  await expect(ui.agreementRowOf(details)).toContainText(length);
  await expect(details).toContainText(like('timeline.nodePfail', { subject: 'A' }));
  await page.locator('[data-look="lost"]').click();
  await expect(details).toContainText(like('timeline.writeLost'));

  for (const track of [
    'phases',
    'requests',
    'nodes',
    'lag',
    'fullSyncs',
    'migrations',
    'events',
  ] as const)
    await ui.toggleTrack(page, track);
  await expect(ui.timelineOf(page)).toContainText(/Lag of B\/1.*Full sync of A.*Node C\/1/);
  expect((await axeOf(page).analyze()).violations).toEqual([]);
});

const SCREENS = [
  [1440, 900, 100],
  [1280, 720, 100],
] as const;

for (const [width, height, mostPx] of sampleOf(SCREENS, 1))
  test(`at ${width}×${height}, a failover changes the height of neither the headline nor the timeline`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await ui.openCluster(page);
    await expect(ui.timelineOf(page)).toContainText(t('timeline.lag'));
    const heights = (): Promise<readonly number[]> =>
      Promise.all(
        [ui.timelineOf(page), ui.headlineBarOf(page)].map(async (one) => (await boxOf(one)).height),
      );
    const before = await heights();
    expect(before[0]).toBeLessThanOrEqual(mostPx);

    await ui.press(page, /^Kill A\b/);
    await ui.playFast(page);
    await expect(ui.headlineOf(page)).toContainText(A_REPLACED);
    await expect(ui.phasesOf(page)).toContainText(/Detection.*Agreement.*Election/);
    expect(await heights()).toEqual(before);
  });

test('tracks restore the phase rows, the roles and the request rate, and enlarge the timeline', async ({
  page,
}) => {
  await openHealed(page);
  const timeline = ui.timelineOf(page);
  const tracks = ['phases', 'roles', 'requests'] as const;
  const texts = [like('failover.agree_done'), 'Node A/1', t('timeline.track_requests')];
  await expect(timeline.getByRole('listitem')).toHaveCount(3);

  for (const track of tracks) await ui.toggleTrack(page, track);
  for (const text of texts) await expect(timeline.getByText(text)).toBeInViewport({ ratio: 1 });
  for (const track of tracks) await ui.toggleTrack(page, track);
  await expect.poll(async () => (await boxOf(timeline)).height).toBeCloseTo(171, 0);
});

test('the timeline grows for two kills, and scrolls to added rows that are out of view', async ({
  page,
}) => {
  const inputs = [0, 1].map((node) => ({
    atUs: (5 + node) * 1e6,
    input: { type: 'node.kill', node } as const,
  }));
  await ui.openPage(page, linkTo({ scenario: 'three', inputs }, 12));
  await ui.expandTimeline(page);
  const timeline = ui.timelineOf(page);
  await expect(timeline.getByText('Writes to shard C')).toBeInViewport({ ratio: 1 });
  await expect(timeline).not.toContainText('more row');

  await ui.toggleTrack(page, 'nodes');
  await ui.toggleTrack(page, 'lag');
  await expect(timeline).toContainText(/\d+ more rows?/);

  await timeline.getByText('Writes to shard A').hover();
  await page.mouse.wheel(0, 1_000);
  await expect(timeline).not.toContainText('more row');
});

test('the embed name `anatomy` shows one timeline, with its details', async ({ page }) => {
  await page.goto(`./?embed&panels=overview,anatomy#${HEALED}`);

  await expect(ui.timelineOf(page)).toContainText(t('phases.columnPromise'));
  await expect(ui.timelineOf(page)).toHaveCount(1);
});
