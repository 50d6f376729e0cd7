/**
 * Tests the panels around the topology in a cluster of 66 nodes. The run kills three masters of one
 * site, one whole shard and one more replica.
 */
import { expect } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { engineApi } from '../../src/simulator/engine/engineApi.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { HostBench } from '../support/hostBench.ts';
import { FakeLargeCluster } from '../support/FakeLargeCluster.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

/** A link to a time at which all killed nodes are marked FAIL. */
function linkAfterFailures(): string {
  const made = new FakeLargeCluster({ masters: 33 }, 3);
  const config = { ...made.setup.config, ...SETTINGS };
  const inputs = ['A', 'D', 'G', 'B', 'B/1', 'C/1'].map((name): TimedInput => ({
    atUs: 100_000,
    input: { type: 'node.kill', node: made.node(name) },
  }));
  const bench = new HostBench(engineApi);
  const setup = { ...made.setup, config, settled: true } as const;
  bench.get('run.open', { setup, inputs, atUs: 5_000_000 });
  return bench.get('run.link', null);
}

const SETTINGS = {
  'cluster-node-timeout': '2000',
  'cluster-require-full-coverage': 'no',
};

test('panels count by site, name the exceptions and zoom in on one shard', async ({ page }) => {
  await page.goto(`./#${linkAfterFailures()}`);
  const failover = ui.detailsTrackOf(page);
  await expect(failover).toContainText('4 masters');
  await expect(failover).toContainText(
    `B ${t('phases.stays', { brief: t('headline.brief_noReplica') })}`,
  );
  await expect(ui.regionOf(page, 'Cluster')).toContainText(t('many.slots_stuck', { slots: 497 }));
  await expect(ui.regionOf(page, 'Cluster')).toContainText('2000 ms');

  await ui.listEvents(page);
  const events = ui.eventsOf(page);
  await expect(events).toContainText(/60 nodes (mark|accept) /);

  await ui.openTab(page, 'Slots');
  const slots = ui.regionOf(page, 'Hash slots');
  await expect(slots.getByRole('row', { name: /^Site 3/ })).toContainText('33.3 %');
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await slots.getByRole('group', { name: 'Cannot fail over' }).getByRole('button').click();
  await expect(slots.getByRole('row', { name: /^B / })).toContainText('496-992');
  await expect(failover).toContainText('B → ?');

  await ui.tabOf(page, 'Lag').first().click();
  const replication = ui.regionOf(page, 'Lag');
  await expect(ui.regionOf(page, 'The shard of B')).toContainText('B is down');
  const alone = replication.getByRole('group', { name: t('replication.alone') });
  await expect(ui.buttonOf(alone, 'C')).toBeVisible();

  await ui.command(page, 'Select AG/1');
  await expect(ui.buttonOf(ui.regionOf(page, 'The shard of AG/1'), 'AG')).toBeVisible();
  await ui
    .buttonOf(ui.nodeListOf(page), /^AG\/1 /)
    .first()
    .click();
  const inspector = ui.inspectorOf(page);
  await ui.openTab(inspector, 'Cluster view');
  await inspector.getByRole('button', { name: '6 fail' }).click();
  await inspector.getByRole('searchbox').fill('B');
  await expect(inspector.getByLabel('CLUSTER NODES').locator('> span')).toHaveCount(2);

  const seenBy = ui.buttonOf(page, /^View:/);
  await seenBy.click();
  await expect(ui.dialogOf(page)).toContainText('37 more');
  await page.keyboard.type('c/1');
  await page.keyboard.press('Enter');
  await expect(seenBy).toHaveText('C/1');
  await expect(seenBy).toBeFocused();
});
