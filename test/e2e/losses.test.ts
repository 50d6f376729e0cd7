import { expect, type Locator, type Page } from '@playwright/test';
import {
  chooseFault,
  clickNode,
  headlineBarOf,
  leaveInspector,
  openCluster,
  openPaused,
  playFast,
  rowOf,
  runUntil,
} from './controls.ts';
import { test } from './fixtures.ts';
import { joined, like, t } from './strings.ts';
import { showLossChart } from './showLossChart.ts';

function whyOf(page: Page): Locator {
  return headlineBarOf(page).getByRole('button', { name: /writes? lost: why\?/ });
}

test('a master partitioned from the other nodes but not from its clients loses acknowledged writes', async ({
  page,
}) => {
  await openCluster(page);
  await clickNode(page, 'B');
  await leaveInspector(page);
  await chooseFault(page, 'Partition the network', /^Isolate B/);
  await runUntil(page, 'promotion');
  await expect(rowOf(page, 'B/1')).toContainText('master');
  await page.keyboard.press('h');
  await playFast(page);

  await showLossChart(page);
  await expect(page.getByTestId('loss-answer')).toContainText(
    joined(
      /^/,
      like('clients.answerLost_other', { writes: /\d+/ }),
      ' ',
      like('clients.acceptedDuring', { node: 'B' }),
    ),
  );
  await expect(page.getByText(t('timeline.since', { fault: 'isolate B' }))).toBeVisible();
  await expect(page.getByTestId('lost')).toHaveText(/^[1-9]/);
  await expect(page.getByRole('heading', { name: 'Acknowledged writes' })).toBeVisible();
  await expect(page.getByText(t('clients.lossMinorityMaster')).first()).toBeVisible();
  await expect(rowOf(page, 'B')).toContainText('replica');
});

test('other settings are compared with the run as it was, alone and together, and can be opened', async ({
  page,
}) => {
  await openPaused(page, 'minority', 14);
  await runUntil(page, 'lost write');
  await expect(whyOf(page)).toBeVisible();
  expect(await page.locator('[data-sonner-toast]').count()).toBe(0);
  await page.getByRole('tab', { name: 'Clients' }).click();
  await page.getByRole('button', { name: 'Compare individually' }).click();
  const table = page.getByRole('region', { name: t('clients.again') });
  const lostWith = async (name: string): Promise<number> => {
    const cells = table.getByRole('row', { name }).getByRole('cell');
    await expect(cells).toHaveCount(5);
    return Number(await cells.first().innerText());
  };
  const before = await lostWith('original settings');
  expect(before).toBeGreaterThan(0);
  await expect(table.getByRole('columnheader', { name: 'lost' })).toBeInViewport({ ratio: 1 });
  await expect(table.getByRole('columnheader', { name: 'longest failover outage' })).toBeAttached();
  expect(await lostWith('min-replicas-to-write 1')).toBeLessThan(before);
  expect(await lostWith('cluster-node-timeout 1000')).toBeLessThan(before);
  expect(await lostWith(t('clients.waitOf', { ms: 500 }))).toBe(0);

  await page.getByRole('checkbox', { name: 'min-replicas-to-write 1' }).check();
  await page.getByRole('checkbox', { name: 'cluster-node-timeout 1000' }).check();
  await page.getByRole('button', { name: 'Compare selected together' }).click();
  const both = 'cluster-node-timeout 1000, min-replicas-to-write 1, min-replicas-max-lag 1';
  expect(await lostWith(both)).toBeLessThan(before);

  await table.getByRole('button', { name: 'cluster-node-timeout 1000', exact: true }).click();
  // The failover is compared with this run's expected ranges.
  await expect(page.getByText('1500–3199 ms').last()).toBeVisible();
  await table.getByRole('button', { name: 'original settings' }).click();
  await expect(page.getByText('2500–5199 ms').last()).toBeVisible();
  expect(await lostWith('original settings')).toBe(before);

  // The comparison applies only until the run gets another input.
  await chooseFault(page, 'Kill a node', /^Kill C /);
  await expect(table).toBeHidden();
});
