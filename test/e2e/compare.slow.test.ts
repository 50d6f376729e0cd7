import { expect, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { writePairLink } from '../../src/model/formats/runs/pairLink.ts';
import type { RunPair } from '../../src/model/protocol/RunPair.ts';
import { pairOf, runOf } from '../support/pairs/pairBench.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { like, likeChinese, t } from './strings.ts';
import * as ui from './ui.ts';

// With reduced motion, Compare opens paused.
test.use({ openDocks: [], reducedMotion: 'reduce' });

const KILL = runOf(['5 kill A']);
const TIMEOUTS = pairOf(KILL, 'cluster-node-timeout 5000');

const linkOf = (pair: RunPair): string => `#${writePairLink({ pair, offsetUs: 4_500_000 })}`;
const side = (page: Page, number: number): Locator =>
  page.getByRole('region', { name: t('compare.run', { number }) });

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await axeOf(page).include('[role="dialog"]').analyze();
  expect(violations).toEqual([]);
}

test('Compare after a kill shows Redis beside Valkey, and Back and Forward work', async ({
  page,
}) => {
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: KILL.inputs }, 12));
  await expect(ui.agreementOf(page)).toContainText(/\d+ ms/);
  const [agreement] = /\d+ ms/.exec(await ui.agreementOf(page).innerText()) ?? [];
  await ui.command(page, 'Compare');
  await expect(ui.compareHeadlineOf(page)).toHaveText(
    /^With Valkey 9.1, the replica does not wait .* the longest outage is .* shorter/,
  );
  await expect(ui.agreementRowOf(page).getByRole('cell').first()).toHaveText(String(agreement));
  await page.goBack();
  await expect(page.getByTestId('compare')).toBeHidden();
  await expect.poll(() => ui.clockOf(page)).toBe(12);
  await page.goForward();
  await side(page, 2)
    .getByRole('button', { name: t('compare.openAlone') })
    .click();
  await expect(ui.topBarOf(page)).toContainText('Valkey 9.1');
  await expect(page).toHaveURL(/#s2\./);
});

test('the keyboard moves both runs and changes the pair', async ({ page }) => {
  await page.goto(`./${linkOf(TIMEOUTS)}`);
  await expect(side(page, 1)).toContainText('A/1 New master');
  await expect(side(page, 2)).toContainText('A/1 Replica');
  await expectAccessible(page);
  await page.keyboard.press('Space');
  await expect(side(page, 2)).toContainText('A/1 New master');
  await page.keyboard.press('Home');
  await expect(side(page, 1)).toContainText('A/1 Replica');
  await page
    .getByRole('textbox', { name: t('compare.otherSetting') })
    .fill('dual-channel-replication-enabled yes');
  await page.keyboard.press('Enter');
  await expect(ui.alertOf(page)).toContainText(t('compare.notApplied'));
  await ui.buttonOf(page, t('compare.setting')).press('Enter');
  await ui.menuItemOf(page, 'No replicas').press('Enter');
  await expect(ui.compareHeadlineOf(page)).toHaveText(/^Without replicas, there is no failover/);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('compare')).toBeHidden();
});

test('a run without faults gets one, and the pair goes to Many runs and back', async ({ page }) => {
  await ui.openPaused(page, 'three', 5);
  await ui.command(page, 'Compare');
  await expect(ui.compareHeadlineOf(page)).toHaveText(t('compare.noFault'));
  await ui.press(page, t('compare.killMaster'));
  await ui.press(page, 'Check with 100 seeds');
  await expect(ui.verdictOf(page)).toContainText('Valkey 9.1');
  await expect(ui.dialogOf(page)).toContainText('200 runs');
  // On a fast machine the experiment may have finished, and then there is no button to press.
  await ui.stopRunsButton(page).evaluateAll((all: HTMLElement[]) => all[0]?.click());
  await ui.dialogOf(page).getByRole('slider').first().press('ArrowRight');
  await ui.press(page, t('runs.compareRun'));
  await ui.chooseItem(page, like('compare.withChoice'));
  await expect(ui.compareHeadlineOf(page)).toHaveText(/^With Valkey 9.1/);
});

test('two branches show their own faults', async ({ page }) => {
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: KILL.inputs }, 12));
  await ui.cursorOf(page).press('ArrowLeft');
  await expect.poll(() => ui.clockOf(page)).toBeLessThan(12);
  await ui.killMenuButton(page).click();
  await ui.chooseItem(page, /^Kill B /);
  await page.getByRole('button', { name: `${t('topbar.branch')}:` }).click();
  await ui.chooseItem(page, like('topbar.compareBranch'));
  await expect(ui.compareHeadlineOf(page)).toHaveText(/^In run 2, there are 2 failovers/);
  await expect(side(page, 2).locator('mark')).toContainText('kill B');
});

test('a suggested setting opens beside the run, and each picture shows its own lag', async ({
  page,
}) => {
  await ui.openPaused(page, 'minority', 30);
  await ui.helpedButton(page).click();
  await ui.testedChangesOf(page).getByRole('button', { name: 'cluster-node-timeout 1000' }).click();
  await expect(ui.compareHeadlineOf(page)).toHaveText(
    /^With cluster-node-timeout \d+, .* fewer acknowledged/,
  );
  // The open run's replica is connected at this time, but not that of run 1 after the partition.
  await page.keyboard.press('PageDown');
  await expect(ui.replicationLagOf(side(page, 1)).first()).toContainText('No link');
});

test('a lesson opens Compare and continues at the same step', async ({ page }) => {
  await ui.openPage(page, 'patience/2');
  await ui.press(page, 'Compare');
  await expect(ui.compareHeadlineOf(page)).toHaveText(
    /^With cluster-node-timeout 15000, there is no failover/,
  );
  await page.keyboard.press('PageDown');
  await ui.backButton(page).click();
  await expect(page).toHaveURL(/#patience\/2$/);
});

test('an embedded pair waits paused, and a damaged link is reported', async ({ page }) => {
  await page.goto(`./?embed${linkOf(TIMEOUTS)}`);
  await expect(ui.compareHeadlineOf(page)).toHaveText(/longer/);
  await expect(page.getByTestId('compare-clock')).toHaveText('+4.50 s');
  await expect(ui.backButton(page)).toBeHidden();
  await page.goto(`./?embed${linkOf(TIMEOUTS).slice(0, -9)}`);
  await expect(ui.alertOf(page)).toContainText(t('app.linkBad'));
});

test.describe('on a phone, in Chinese and the dark theme', () => {
  test.use({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    locale: 'zh-CN',
    colorScheme: 'dark',
  });

  test('the runs fit the screen and respond to touch', async ({ page }) => {
    await ui.openPage(page, linkTo({ scenario: 'three', inputs: KILL.inputs }, 6));
    for (const [menu, item] of [
      ['topbar.more', 'topbar.place_test'],
      ['test.sideBySide', 'test.ownFaults'],
    ] as const) {
      await ui.buttonOf(page, likeChinese(menu)).tap();
      await ui.menuItemOf(page, likeChinese(item)).tap();
    }
    await expect(ui.compareHeadlineOf(page)).toHaveText(likeChinese('compare.shorterOutage'));
    await expectAccessible(page);
    expect(await page.getByTestId('compare').evaluate((one) => one.scrollWidth)).toBe(390);
    await page.getByTestId('compare-playhead').tap();
    await expect(page.getByTestId('compare-clock')).toHaveText(/^\+[12]\.\d\d s$/);
  });
});
