/** Changes settings on all nodes and on one node, and repeats a run with the new settings. */
import { expect, type Page } from '@playwright/test';
import { NodeDirectory } from '../../src/model/formats/faults/NodeDirectory.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import { addSentinelInputs, startInput } from '../../src/model/formats/setup/operationInputs.ts';
import { STANDALONE_SETUP } from '../../src/model/formats/setup/sentinelSetup.ts';
import type { WorldInput } from '../../src/model/protocol/WorldInput.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

/** Opens a paused run without Sentinels, in which the actions took place 3 s apart. */
async function openAfter(
  page: Page,
  ...actions: readonly (readonly WorldInput[])[]
): Promise<void> {
  const inputs = actions.flatMap((action, at) =>
    action.map((input) => ({ atUs: (at + 1) * 3_000_000, input })),
  );
  const atS = (actions.length + 1) * 3;
  await ui.openAt(page, linkTo({ scenario: 'plain', inputs }, atS), atS);
}

function enableAof(node: number): WorldInput {
  const argv = ['CONFIG', 'SET', 'appendonly', 'yes'];
  return { type: 'console.command', console: 0, node, argv, follow: false };
}

function addSentinel(): readonly WorldInput[] {
  return addSentinelInputs(new NodeDirectory(expandSetup(STANDALONE_SETUP)).nodes);
}

test('a setting that a restart discarded is set on all nodes, and the faults run again @costly', async ({
  page,
}) => {
  await openAfter(
    page,
    [enableAof(0), enableAof(1)],
    [{ type: 'node.restart', node: 0, files: 'kept' }],
  );
  await expect(ui.cardOf(page, 'A')).toContainText(/estart .* appendonly/);
  const panel = await ui.openSettings(page);
  await expect(panel).toContainText('yes on A/1');

  await panel.getByLabel('maxmemory', { exact: true }).fill('lots');
  await page.keyboard.press('Enter');
  await expect(ui.alertOf(panel)).toContainText('argument must be a memory value');
  await panel.getByLabel('appendonly', { exact: true }).selectOption('yes');
  await expect(panel).toContainText('CONFIG SET appendonly yes');
  await expect(panel).not.toContainText('different values');

  await panel.getByRole('button', { name: 'Run again with the same faults' }).click();
  await expect(page.getByRole('region', { name: 'Run 1' })).toContainText('appendonly no');
  await expect(page.getByRole('region', { name: 'Run 2' })).toContainText('appendonly yes');
});

test('the Config tab offers to keep a change, and the search finds it', async ({ page }) => {
  await openAfter(page);
  await ui.clickNode(page, 'A');
  await ui.openTab(page, 'Config');
  await ui.press(page, /^hz: 10/);
  await page.getByRole('textbox', { name: 'hz' }).fill('20');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('button', { name: 'Save with CONFIG REWRITE' })).toBeVisible();
  await page.getByRole('button', { name: 'Use on all nodes' }).click();

  const panel = await ui.openSettings(page);
  await panel.getByRole('searchbox').fill('hz');
  await expect(panel.getByLabel('hz', { exact: true })).toHaveValue('20');
});

test('a directive that is read only at startup leads to a new run, which allows DEBUG @costly', async ({
  page,
}) => {
  await openAfter(page);
  await ui.clickNode(page, 'A');
  await ui.openTab(page, 'Config');
  await ui.press(page, /^enable-debug-command: no/);
  await page.getByRole('textbox', { name: 'enable-debug-command' }).fill('yes');
  await page.keyboard.press('Enter');
  await expect(page.getByText(/reads enable-debug-command only at startup/)).toBeVisible();
  await expect(page.getByRole('button', { name: 'Save with CONFIG REWRITE' })).toBeHidden();

  await page.getByRole('button', { name: 'Start a new run with yes on all servers' }).click();
  await expect(page.getByText(/only at startup/)).toBeHidden();
  await ui.clickNode(page, 'A/1');
  await ui.openTab(page, 'Config');
  await expect(ui.buttonOf(page, /^enable-debug-command: yes/)).toBeVisible();
});

test('an added Sentinel appears in the tabs, the settings and Test @costly', async ({ page }) => {
  await openAfter(page, addSentinel());
  await expect(ui.tabOf(page, 'Sentinels')).toBeVisible();
  await expect((await ui.openSettings(page)).getByLabel('quorum', { exact: true })).toHaveValue(
    '1',
  );

  await ui.testButton(page).click();
  await expect(page.getByRole('dialog', { name: 'Test' })).toContainText(/1 Sentinel/);
});

test('the Sentinels tab disappears with the last Sentinel @costly', async ({ page }) => {
  await openAfter(page, addSentinel(), [startInput({ kind: 'remove', nodes: [3] })]);
  await expect((await ui.openSettings(page)).getByLabel('save', { exact: true })).toBeVisible();
  await expect(ui.tabOf(page, 'Sentinels')).toBeHidden();
});
