import { expect } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

const OFFER = t('runs.plotOffer_longestOutageS', { factor: t('runs.factor_clusterNodeTimeout') });

test('five actions lead from the first screen to a plot with two factors @costly', async ({
  page,
}) => {
  const fetched: string[] = [];
  page.on('request', (request) => fetched.push(request.url()));
  await ui.openRunning(page);
  await expect(ui.delaySliderOf(page)).toBeVisible();
  await expect(ui.plotButton(page)).toHaveCount(0);
  expect(fetched.filter((url) => /\/Plot(Button|Actions)-/.test(url))).toEqual([]);
  const plot = ui.plotOf(page);
  const verdict = ui.verdictOf(page);

  await ui.killAButton(page).click();
  // The speed only shortens the test's wait for the failover.
  await ui.speedUp(page);
  await expect(ui.headlineOf(page)).toContainText('replaced A');
  await ui.headlineMenuOf(page).click();
  await ui.chooseItem(page, OFFER);
  // A person needs two clicks for this.
  await page.getByRole('combobox', { name: t('runs.varyToo') }).selectOption('masters');

  await expect(plot).toHaveAttribute('data-points', '8');
  // The slow suite waits for the finding. On a fast machine, there may be no button left to press.
  await ui.stopRunsButton(page).evaluateAll((all: HTMLElement[]) => all[0]?.click());
  await expect(verdict).toHaveAttribute('aria-busy', 'false');
  await expect(verdict).toContainText('160 runs');
  await expect(plot).toContainText(/3 masters.*12 masters|12 masters.*3 masters/);
  await expect(plot).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('img', { name: t('runs.phasesTitle') })).toBeInViewport({ ratio: 1 });
  expect((await axeOf(page).include('[role="dialog"]').analyze()).violations).toEqual([]);

  await test.step('the exports have the plot and its runs', async () => {
    expect(String(await ui.exportRuns(page, 'CSV'))).toContain('cluster-node-timeout,masters');
    const svg = String(await ui.exportRuns(page, 'SVG'));
    for (const text of ['12 masters', t('runs.phasesTitle'), 'Slotscope'])
      expect(svg).toContain(text);
    expect((await ui.exportRuns(page, 'PNG')).readUInt32BE(16)).toBe(2 * 1_080);
  });

  await test.step('a dot opens its run, and the headline leads back', async () => {
    await plot.press('End');
    const run = (await plot.getAttribute('aria-valuetext')) ?? '';
    await plot.locator('circle').click({ force: true });
    await expect.poll(() => ui.seedOf(page)).toBe(/seed (\d+)/.exec(run)?.[1]);
    await ui.chooseHeadlineAction(page, t('runs.backToRuns'));
    await expect(plot).toHaveAttribute('aria-valuetext', run);
  });

  await test.step('a bad value is refused, and a good one adds points', async () => {
    const factor = page.getByRole('group', { name: t('runs.varyToo') });
    await factor.getByRole('button', { name: t('runs.addValue') }).click();
    const field = factor.getByRole('textbox');
    await field.fill('many');
    await field.press('Enter');
    await expect(ui.alertOf(factor)).toContainText(like('runs.error_notWithin'));
    await field.fill('4');
    await field.press('Enter');
    await expect(plot).toHaveAttribute('data-points', '12');
  });

  await test.step('the plot offers more seeds', async () => {
    await ui.buttonOf(page, t('runs.allExperiments')).click();
    await ui.buttonOf(page, new RegExp(t('runs.gallery_timeout'))).click();
    await ui.buttonOf(page, t('runs.moreSeeds')).click();
    await expect(verdict).toContainText('300 runs');
  });
});
