/** Tests the drawings of the backlog and of a migration. */
import { expect } from '@playwright/test';
import { HALF_MIGRATED_SLOT } from '../../src/content/guide/halfMigratedSlot.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('a replica whose pin has left the backlog gets a snapshot', async ({ page }) => {
  await page.goto('./#returner/3');

  await expect(ui.backlogPinOf(page)).toHaveAttribute('data-in-window', 'false');
  await expect(ui.syncTransferOf(page)).toContainText(t('backlog.data_full'));
  await expect(page.getByTestId('backlog-replica')).toContainText(t('backlog.sync_full'));
});

test('the Slots tab draws a typed request that follows ASK to the target @costly', async ({
  page,
}) => {
  const lines = [
    ...HALF_MIGRATED_SLOT,
    '4.3 B> GET {user:1}:name',
    '4.4 C> ASKING',
    '4.5 C> GET {user:1}:name',
  ];
  await ui.openPaused(page, 'three', 5, lines.map(inputOf));
  await ui.openTab(page, 'Slots');

  await expect(ui.migrationOf(page)).toContainText(/2 ASK C\s*3 ASKING, GET\s*4 "Ada"/);
  await expect(ui.migrationTargetOf(page)).toContainText('{user:1}:name');
});

/** Reads a line such as `4 B> GET a`. */
function inputOf(line: string): TimedInput {
  const [seconds, prompt = '', ...argv] = line.split(' ');
  const node = ['A>', 'B>', 'C>'].indexOf(prompt);
  return {
    atUs: Math.round(Number(seconds) * 1e6),
    input: { type: 'console.command', console: 0, node, argv, follow: false },
  };
}
