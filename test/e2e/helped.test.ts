import { expect, type Locator, type Page } from '@playwright/test';
import { SENTINEL_SETUP } from '../../src/model/formats/setup/sentinelSetup.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

const { ratePerSecond, readPercent } = SENTINEL_SETUP.workload;
const WRITES_PER_SECOND = ratePerSecond * (1 - readPercent / 100);
const PARTITION_S = 6;

/** A is isolated from its replicas and the Sentinels, and has discarded its writes by 30 s. */
const PARTITION: readonly TimedInput[] = [
  {
    atUs: PARTITION_S * 1_000_000,
    input: { type: 'link.cut', from: [0], to: [1, 2, 3, 4, 5], ways: 'both', clients: false },
  },
  { atUs: 12_000_000, input: { type: 'link.heal', fault: 'all' } },
];

function changeOf(page: Page, name: RegExp): Locator {
  return ui.testedChangesOf(page).filter({ has: page.getByRole('button', { name }) });
}

async function lostIn(row: Locator): Promise<number> {
  return Number(await row.getByRole('cell').first().innerText());
}

test('one click leads from a loss in a Sentinel partition to a setting that limits it, and its price @costly', async ({
  page,
}) => {
  await ui.openPaused(page, 'watched', 30, PARTITION);
  await expect(ui.ledgerOf(page)).toContainText(/writes lost/);
  await ui.helpedButton(ui.headlineBarOf(page)).click();

  const guard = changeOf(page, /^min-replicas-to-write 1\s+min-replicas-max-lag 2$/);
  await expect(guard).toContainText(t('helped.price_minReplicas'));
  await expect(guard).toContainText(t('helped.verdict_tradesOff'));
  await expect(guard).toBeInViewport({ ratio: 1 });
  const before = await lostIn(
    ui.helpedListOf(page).getByRole('row', { name: t('helped.original') }),
  );
  const after = await lostIn(guard);
  // The last ACK arrives in second 5. Its lag exceeds 2 in second 8, and the master checks it once a second.
  expect(Math.floor(PARTITION_S + after / WRITES_PER_SECOND)).toBe(8);
  expect(after).toBeLessThan((2 * before) / 3);
  expect(await lostIn(changeOf(page, /^WAIT 1 100 /))).toBe(0);

  await test.step('the row opens in Compare, with the same figures', async () => {
    await guard.getByRole('button').click();
    const lost = ui.compareOutcomeOf(page).getByRole('row', { name: t('compare.lost') });
    await expect(lost.getByRole('cell')).toContainText([String(before), String(after)]);
    await expect(lost).toBeInViewport({ ratio: 1 });
    await expect(ui.compareHeadlineOf(page)).not.toContainText(
      t('compare.mayBeChance', { change: '' }),
    );
  });
  await test.step('Compare says why half of the change has no effect', async () => {
    await page.getByLabel(t('compare.otherSetting')).fill('min-replicas-to-write 1');
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('no-effect')).toContainText(
      like('helped.reason_lagTooLong_other', { lag: 10, node: 'A' }),
    );
  });
});

test('the replay of a lost write ends at the list, which follows a second fault @costly', async ({
  page,
}) => {
  await ui.openPaused(page, 'watched', 30, PARTITION);
  await ui.replayLostWrite(page);
  await ui.helpedButton(page).click();
  const original = ui.helpedListOf(page).getByRole('row', { name: t('helped.original') });
  await expect(original.getByRole('cell').last()).toHaveText('0 s');

  await ui.chooseFault(page, 'Kill a node', /^Kill A\/\d.*master/);
  await expect(original.getByRole('cell').last()).toHaveText(/^[1-9]\.\d+ s$/);
});
