/** Follows operations in the headline, the bar of commands and the timeline. */
import { expect } from '@playwright/test';
import { NodeDirectory } from '../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../src/model/formats/faults/readFaults.ts';
import { DEFAULT_SETUP } from '../../src/model/formats/setup/defaultSetup.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

function linkAfter(lines: readonly string[], atS: number): string {
  const inputs = readScript(lines, new NodeDirectory(expandSetup(DEFAULT_SETUP)));
  return linkTo({ scenario: 'three', inputs }, atS);
}

test('a shared operation shows its progress, its commands and the next one, and can be skipped', async ({
  page,
}) => {
  await ui.openPage(page, linkAfter(['4 give slots 0-299 to B', '4 add replica of C'], 4.5));
  const headline = ui.headlineBarOf(page);
  const bar = ui.regionOf(page, 'Operation');
  await expect(headline).toContainText(/Giving slots to B: \d+ of 300 slots moved so far/);
  await expect(bar).toContainText(/Step 1 of 1.*--cluster reshard.*Queued: Adding replica C\/2/);
  await expect(page.locator('[data-look="step"]')).toHaveAttribute('data-tip', 'Move slots');

  await ui.allCommandsButton(bar).click();
  await expect(ui.dialogOf(page)).toContainText('--cluster-slots 300');
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await page.keyboard.press('Escape');
  await headline.getByRole('button', { name: 'Skip to the end' }).click();
  await expect(headline).toContainText(/Adding replica C\/2 took .* no errors/);
});

test('an operation that a fault has interrupted says where, and can be finished @costly', async ({
  page,
}) => {
  await ui.openPage(page, linkAfter(['4 give slots 0-199 to B', '4.302 kill B'], 12));
  const bar = ui.regionOf(page, 'Operation');
  await expect(bar).toContainText(
    /failed at the step “Move slots”, after moving \d+ of 200 slots.* was left open/,
  );

  await bar.getByRole('button', { name: 'Fix the slot and continue' }).click();
  await expect(ui.headlineBarOf(page)).toContainText('Giving slots to B took');
});
