/** Plays *Break it* and *Fix it* in the workbench, on a desktop, a projector and a phone. */
import { expect, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { measurePage } from './layout/measurePage.ts';
import { t } from './strings.ts';
import { smallTextIn, textFaultsOf } from './textFaults.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

async function expectReadable(page: Page): Promise<void> {
  await expect.poll(() => textFaultsOf(page)).toEqual([]);
}

async function killCard(page: Page, name: string): Promise<void> {
  await ui.clickNode(page, name);
  await ui.cardKillButton(ui.cardOf(page, name)).click();
  await expect(ui.nodeOf(page, name)).toContainText('killed');
}

/** Records each change of the goals' marks, with the clock and whether the verdict was shown. */
function recordGoals(page: Page) {
  return page.evaluateHandle(() => {
    const seen: { marks: string; clock: string; hasVerdict: boolean }[] = [];
    new MutationObserver(() => {
      const goals = document.querySelectorAll<HTMLElement>(
        '[data-testid="challenge"] li[data-state]',
      );
      const marks = [...goals].map(({ dataset }) => dataset['state']).join(' ');
      const clock = document.querySelector('[data-testid="clock"]')?.textContent ?? '';
      const hasVerdict = document.querySelector('[data-testid="verdict"]') !== null;
      if (marks !== seen.at(-1)?.marks) seen.push({ marks, clock, hasVerdict });
    }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-state'] });
    return seen;
  });
}

test('a class stops the cluster with a clicker, and sees the consequence before the verdict @costly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await ui.openPage(page, 'stop-the-cluster');
  await expect(ui.challengeOf(page)).toBeVisible();
  await expect(ui.buttonOf(ui.faultsOf(page), /Partition/)).toHaveCount(0);
  await expect(ui.pictureOf(page)).toHaveAttribute('data-form', 'cards');
  await expect(ui.trafficButton(page)).toHaveCount(0);
  await page.keyboard.press('z');
  await killCard(page, 'A');

  await page.keyboard.press('PageDown');
  await expect(ui.buttonOf(page, t('challenge.skip'))).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(ui.challengeOf(page)).toContainText('Shards A, B, C still accept writes.');
  await expect(ui.nodeOf(page, 'A/1')).toContainText('master');
  await page.keyboard.press('PageDown');
  await expect.poll(() => ui.clockOf(page)).toBe(8);
  await expect(ui.buttonOf(page, t('challenge.undo'))).toBeVisible();
  await killCard(page, 'A/1');

  const changes = await recordGoals(page);
  await page.keyboard.press('PageDown');
  await expect(ui.verdictOf(page)).toContainText(t('challenge.atTarget'));
  const ticked = (await changes.jsonValue()).filter(({ marks }) => marks !== 'unchecked');
  expect(ticked).toMatchObject([{ marks: 'met', hasVerdict: false }]);
  expect(await ui.clockOf(page)).toBe(18);
  await expect(page.getByRole('img', { name: 'B: Rejects writes' })).toBeVisible();
  await expect(ui.dialogOf(page)).toHaveCount(0);
  await expectReadable(page);
  expect(smallTextIn(await measurePage(page), 18)).toEqual([]);
});

test('Fix it has a wide terminal that completes, and keeps it through a failed test @costly', async ({
  page,
}) => {
  await ui.openPage(page, 'master-stays-down');
  await expect(page.getByTestId('allowed-commands')).toContainText('SENTINEL');
  await expect(page.getByTestId('allowed-commands')).not.toContainText(/cluster/i);
  // A is down, so redis-cli starts on A/1.
  await ui.expectReply(page, 'ROLE', 'slave');
  await ui.clickNode(page, 'S2');
  await expect(page.getByRole('tabpanel')).toContainText('-failover-abort-no-good-slave');
  await page.keyboard.type('sentinel ck');
  await expect(page.getByTestId('completions')).toHaveText('CKQUORUM');
  await page.keyboard.press('Tab');
  await page.keyboard.type(' ');
  await page.keyboard.press('Tab');
  await expect(ui.consoleLine(page)).toHaveValue('SENTINEL CKQUORUM mymaster');
  await page.keyboard.press('Enter');
  await expect(ui.replies(page)).toContainText('OK 3 usable Sentinels');
  await ui.clickNode(page, 'A/2');
  await ui.type(page, `CONFIG GET ${'x'.repeat(54)}`);
  const line = await ui.replies(page).locator('pre', { hasText: 'xxx' }).boundingBox();
  // With its prompt, the line has 80 characters.
  expect(line?.height).toBeLessThan(20);
  await ui.type(page, 'CONFIG SET replica-priority 100');
  await expect(ui.replies(page).locator('pre').last()).toHaveText('OK');
  const before = await ui.replies(page).innerText();
  await expectReadable(page);

  await ui.press(page, t('challenge.test_fix'));
  await ui.press(page, t('challenge.skip'));
  await expect(ui.verdictOf(page)).toHaveAttribute('data-solved', 'false');
  await expect(ui.nodeOf(page, 'A/2')).toContainText('killed');
  await ui.press(page, t('challenge.goOn'));

  await expect(ui.replies(page)).toHaveText(before, { useInnerText: true });
  await expect(ui.challengeOf(page)).toContainText(t('challenge.actions', { used: 1, target: 2 }));
  await ui.consoleLine(page).press('ArrowUp');
  await expect(ui.consoleLine(page)).toHaveValue('CONFIG SET replica-priority 100');
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await ui.consoleLine(page).clear();
  await page.setViewportSize({ width: 1280, height: 720 });
  await ui.presentButton(page).click();
  await expect(ui.tabOf(page, 'INFO')).toBeVisible();
  await expectReadable(page);
  // The first press ends the presentation.
  await ui.backButton(page).click();
  await ui.backButton(page).click();
  await ui.press(page, t('challenge.leaveAnyway'));
  await expect(ui.buttonOf(page, t('challenge.back'))).toBeVisible();
});

test.describe('embedded on a phone, with reduced motion', () => {
  test.use({
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    reducedMotion: 'reduce',
  });

  test('a missed goal names the shard, and a tap completes a command @costly', async ({ page }) => {
    await page.goto('./?embed#one-shard-fails');
    await expect(ui.nodeOf(page, 'B')).toBeVisible();
    await expectReadable(page);
    await ui.buttonOf(page, t('challenge.test_fix')).tap();
    await expect(ui.challengeOf(page)).toContainText('Shard B still rejects writes.');
    await expectReadable(page);
    await ui.buttonOf(page, t('challenge.goOn')).tap();

    await ui.consoleLine(page).fill('cluster inf');
    await page.getByTestId('completions').getByText('INFO').tap();

    await expect(ui.consoleLine(page)).toHaveValue('CLUSTER INFO ');
  });
});
