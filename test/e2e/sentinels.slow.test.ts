/** Tests the Sentinel views: the topology, one Sentinel's view, and the events of all Sentinels. */
import { expect, type Page } from '@playwright/test';
import { SECOND_US as S } from '../../src/base/timeUnits.ts';
import {
  clickNode,
  clockOf,
  nodeOf,
  openPage,
  replies,
  showView,
  waitForClock,
  type as typeLine,
} from './controls.ts';
import { test, WITH_CONSOLE } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { likeChinese } from './strings.ts';

test.use(WITH_CONSOLE);

const KILLED_S = 14;

/** A link to a run `seconds` after A was killed. */
function linkAfter(seconds: number): string {
  const inputs = [{ atUs: KILLED_S * S, input: { type: 'node.kill', node: 0 } }] as const;
  return linkTo({ scenario: 'watched', inputs }, KILLED_S + seconds);
}

/** A link to a run in which all is well. */
function healthyLink(): string {
  return linkTo({ scenario: 'watched' }, KILLED_S);
}

function sentinelRow(page: Page, name: string) {
  return page
    .getByRole('navigation', { name: 'Nodes' })
    .getByRole('button', { name: new RegExp(`^${name} Sentinel`) });
}

test('during a failover the page shows which Sentinels mark the master down and which replicas are eligible', async ({
  page,
}) => {
  await openPage(page, linkAfter(2.2));
  await expect(sentinelRow(page, 'S2')).toContainText('A: ODOWN');
  await expect(nodeOf(page, 'S2')).toContainText('A is down (ODOWN)');

  await clickNode(page, 'S2');
  const questions = page.getByRole('table').filter({ hasText: 'Is A down?' });
  await expect(questions.getByRole('row', { name: /^S2 ODOWN .* for itself$/ })).toBeVisible();
  await expect(questions).toContainText('of 3 known');
  await page.getByRole('tab', { name: 'Monitoring' }).click();
  await expect(page.getByText('Promotion candidates')).toBeVisible();
  await expect(page.getByText('eligible', { exact: true }).first()).toBeVisible();
});

test('the feed reads as redis-cli prints it, explains its events and leads to their moments', async ({
  page,
}) => {
  await openPage(page, linkAfter(8));
  await expect(sentinelRow(page, 'S1')).toContainText('A/1: no SDOWN');
  await page.keyboard.press('7');
  await expect(
    page.getByRole('row', { name: 'S2 A/1 is not marked as down – A/1 1' }),
  ).toBeVisible();
  const feed = page.getByRole('region', { name: 'Sentinel events' });
  await page.getByRole('button', { name: 'Rewind to the last choice' }).click();
  await expect(page.getByRole('heading', { name: 'Why A/1?' })).toBeVisible();
  await page.getByRole('combobox', { name: 'Sentinel whose view' }).selectOption('S2');
  await feed.getByRole('button').last().click();
  await feed.getByRole('button', { name: 'Raw' }).click();

  await feed.getByText('S2: +odown master mymaster 10.0.0.1 7000 #quorum 2/2').click();
  await expect.poll(() => clockOf(page)).toBeLessThan(KILLED_S + 3);
});

test.describe('a student on a phone, in Chinese', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, locale: 'zh-CN' });

  const killByTap = async (page: Page, name: string): Promise<void> => {
    await clickNode(page, name);
    await page.getByRole('toolbar').getByRole('button', { name: '故障' }).tap();
    await page.getByRole('menuitem', { name: new RegExp(`^终止 ${name} `) }).tap();
    await expect(nodeOf(page, name)).toContainText('已终止');
  };

  test('kills a master and sees SDOWN, ODOWN, the vote and the switch', async ({ page }) => {
    await openPage(page, healthyLink());
    await page.getByRole('button', { name: '播放' }).first().tap();
    await killByTap(page, 'A');
    await showView(page, '哨兵');

    for (const key of ['finished', 'line_sdownAt', 'line_odownAt', 'line_leader'] as const)
      await expect(page.locator('[data-view="sentinels"]').first()).toContainText(
        likeChinese(`sentinels.${key}`),
      );
  });

  test('reads why no failover happens when two of three Sentinels are dead', async ({ page }) => {
    await openPage(page, healthyLink());
    for (const name of ['S1', 'S2', 'A']) await killByTap(page, name);

    await expect(
      page.getByText(likeChinese('headline.obstacle_fewSentinels', { master: 'A' })).first(),
    ).toBeVisible();
  });
});

test('one more Sentinel joins, and the others find it', async ({ page }) => {
  await openPage(page, healthyLink());
  await page.getByRole('button', { name: 'Add a Sentinel' }).click();
  await expect(sentinelRow(page, 'S4')).toBeVisible();
  await waitForClock(page, KILLED_S + 4);

  await typeLine(page, 'connect 10.0.0.7 7006');
  await typeLine(page, 'SENTINEL CKQUORUM mymaster');
  await expect(replies(page)).toContainText('OK 4 usable Sentinels');
});
