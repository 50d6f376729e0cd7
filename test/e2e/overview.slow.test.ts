/** Test the first screen as it appears on a first visit, with no docked panel open. */
import { expect, type Page } from '@playwright/test';
import { SAMPLE_SEED, sampleOf } from '../support/sampleOf.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { OVERVIEW_RUNS } from './overviewRuns.ts';
import { textFaultsOf } from './textFaults.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

/** The browser computes the visible share of a card at a fractional position as 0.9999998. */
const WHOLE = 0.99999;
const CHARTS = ['clients', 'node-card', 'player'];
const DESKTOPS = [
  { width: 1440, height: 900 },
  { width: 1280, height: 720 },
];
const PHONE = { width: 390, height: 844 };

async function expectChartsInView(page: Page): Promise<void> {
  for (const chart of CHARTS)
    await expect(page.getByTestId(chart).first()).toBeInViewport({ ratio: WHOLE });
}

test('a failover stays on the timeline, with the outage that the headline reports', async ({
  page,
}) => {
  await ui.openAfterKill(page, 'A', 64);

  await ui.expandTimeline(page);
  const timeline = ui.timelineOf(page);
  const [, outage = 'none'] =
    /an outage of ([\d.]+\ss)/.exec(await ui.headlineOf(page).innerText()) ?? [];
  await expect(timeline).toContainText('marked PFAIL');
  await expect(timeline).toContainText(`unavailable for ${outage}`);
  await expect(timeline).toContainText(
    like('failover.note_timeout', {
      setting: 'cluster-node-timeout',
      timeout: '2 s',
      defaultTimeout: '15 s',
    }),
  );

  await timeline.getByRole('button', { name: 'Live' }).click();
  await expect(timeline).not.toContainText('marked PFAIL');
  await timeline.getByRole('button', { name: 'This failover' }).click();
  await expect(timeline).toContainText('marked PFAIL');
});

test('each closed panel opens with one click, and the page remembers it', async ({ page }) => {
  await ui.openCluster(page);
  const otherNode = ui.timelineOf(page).getByText('Writes to shard C');
  const nodePanel = ui.sidePanelOf(page);
  const parts = [nodePanel, ui.consoleLine(page), otherNode];
  for (const part of parts) await expect(part).toBeHidden();

  await ui.clickNode(page, 'B');
  await ui.consoleButton(page).click();
  await ui.toggleTrack(page, 'nodes');
  for (const part of parts) await expect(part).toBeVisible();
  await page.reload();
  for (const part of parts) await expect(part).toBeVisible();

  await ui.toggleNodeList(page);
  await ui.toggleTrack(page, 'nodes');
  await page.reload();
  await expect(ui.consoleLine(page)).toBeVisible();
  await expect(nodePanel).toBeHidden();
  await expect(ui.timelineOf(page)).toBeVisible();
  await expect(otherNode).toBeHidden();
});

test('the causes of a loss open on the timeline', async ({ page }) => {
  await ui.openPage(page, linkTo({ scenario: 'minority' }, 25));
  await ui.showLossChart(page);
  await page.getByRole('button', { name: t('clients.seeOnTimeline') }).click();
  await expect(ui.timelineOf(page)).toContainText(like('timeline.writeLost'));
});

async function expectLegible(page: Page, moment: string): Promise<void> {
  for (const size of [PHONE, ...DESKTOPS]) {
    await page.setViewportSize(size);
    for (const chart of CHARTS) await expect(page.getByTestId(chart).first()).toBeVisible();
    const message = `${moment}, ${size.width} px wide`;
    await expect
      .configure({ soft: true })
      .poll(() => textFaultsOf(page), { message })
      .toEqual([]);
  }
  await expectChartsInView(page);
  for (const pile of await page.locator('[data-pile] > svg').all())
    await expect(pile).toBeInViewport({ ratio: WHOLE });
}

for (const [place, run] of sampleOf([...OVERVIEW_RUNS.entries()], 1))
  test(`the Overview of ${run.kind} is complete, legible and accessible`, async ({ page }) => {
    test.slow();
    await page.emulateMedia({ colorScheme: place % 2 === 0 ? 'light' : 'dark' });
    for (const { atS, shows } of sampleOf(
      run.moments,
      1,
      Math.floor(SAMPLE_SEED / OVERVIEW_RUNS.length),
    )) {
      await page.goto(`./#${linkTo(run, atS)}`);
      await expect.poll(() => ui.clockOf(page), { timeout: 90_000 }).toBe(atS);
      for (const [part, text] of Object.entries(shows))
        await expect.soft(page.getByTestId(part)).toContainText(text);
      await expectLegible(page, `${atS} s`);
      const { violations } = await axeOf(page).analyze();
      expect.soft(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);

      await ui.chooseMore(page, '中文');
      await expect(ui.tabOf(page, '总览')).toBeVisible();
      await expectLegible(page, `${atS} s, in Chinese`);
      await ui.chooseMore(page, 'English');
    }
  });
