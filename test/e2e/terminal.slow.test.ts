import { readdirSync } from 'node:fs';
import { expect } from '@playwright/test';
import { TYPED_CHARS_MAX } from '../../src/model/protocol/terminal/terminalLimits.ts';
import { sampleOf } from '../support/sampleOf.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import { textFaultsOf } from './textFaults.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

const FILES = readdirSync(ui.TRANSCRIPTS).filter((name) => name.endsWith('.json'));

for (const file of sampleOf(FILES, 1))
  test(`the transcript ${file} passes`, ({ page }) => ui.playTranscript(page, file));

test('the editor keeps unsaved text, and warns when the file has changed', async ({ page }) => {
  const terminal = await ui.openLab(page);
  await ui.filesButton(page).click();
  await ui.press(page, t('files.new'));
  const editor = page.getByRole('textbox', { name: '/home/lab/redis.conf' });
  await editor.pressSequentially('port 7000');
  await ui.closeButton(page).click();
  await ui.press(page, t('files.keepEditing'));

  await ui.filesButton(page).click();
  await ui.enter(terminal, 'echo port 1 > redis.conf; nano redis.conf; cat redis.conf');
  await expect(editor).toHaveText('port 7000');
  await expect(ui.alertOf(terminal)).toContainText(t('files.changed'));
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await editor.press('Control+s');
  await expect(ui.alertOf(terminal)).toBeHidden();
  await ui.closeButton(page).click();
  await ui.expectOutput(terminal, /^port 7000\n$/);
});

test('long output folds after the next command, and a hint is not copied', async ({ page }) => {
  const terminal = await ui.openLab(page);
  const fold = terminal.getByRole('button', { name: '40 lines' });
  await ui.enter(terminal, 'seq 40');
  await ui.expectOutput(terminal, /40\n$/);
  await expect(fold).toBeHidden();
  await ui.enter(terminal, 'redis-cli ping');
  await expect(terminal.getByRole('note')).toContainText(t('hints.noServer'));
  await expect(fold).toBeVisible();
  expect(await ui.outputOf(terminal)).toMatch(/^1\n2\n.*refused\n$/s);
  await terminal.getByRole('log').selectText();
  expect(await page.evaluate(() => String(getSelection()))).toMatch(
    /^lab-1:~\$ seq 40\n1\n2\n.*refused\s*$/s,
  );
});

test('a flood can be stopped, a long paste runs, and a longer one stays in the box', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  await ui.enter(terminal, 'yes');
  await ui.enter(terminal, 'echo early');
  await expect(terminal.getByTestId('unread')).toHaveText('echo early');
  await ui.stopButton(terminal).click();
  await ui.enter(terminal, Array.from({ length: 500 }, (_, at) => `echo ${at}`).join('\n'));
  await ui.expectOutput(terminal, /498\n499\n$/);

  const long = 'x'.repeat(TYPED_CHARS_MAX + 1);
  await ui.enter(terminal, long);
  await expect(ui.alertOf(terminal)).toHaveText(like('workbench.tooLong'));
  await expect(terminal.getByRole('textbox')).toHaveValue(long);
});

test('Enter confirms a composition, Tab can leave, and exit closes a terminal', async ({
  page,
}) => {
  await ui.openLab(page);
  await ui.press(page, t('workbench.new'));
  const box = ui.terminalOf(page, 2).getByRole('textbox');
  await box.fill('echo 你好');
  await box.dispatchEvent('keydown', { key: 'Enter', isComposing: true });
  await expect(box).toHaveValue('echo 你好');
  await box.press('Escape');
  await box.press('Tab');
  await expect(box).not.toBeFocused();
  await box.press('Enter');
  await ui.expectOutput(ui.terminalOf(page, 2), /^你好\n$/);
  await box.press('ArrowUp');
  await expect(box).toHaveValue('echo 你好');
  await ui.enter(ui.terminalOf(page, 2), 'exit');
  await expect(ui.terminalOf(page, 2)).toBeHidden();
  await expect(ui.terminalOf(page).getByRole('textbox')).toBeFocused();
});

test('an address highlights its card, and a selected card marks its line', async ({ page }) => {
  await ui.openPaused(page, 'three', 4);
  await page.keyboard.type('/CLUSTER NODES\n');
  await ui.terminalOf(page).getByRole('log').getByText('10.0.0.2:7001', { exact: true }).hover();
  await expect(ui.cardOf(page, 'B')).toHaveAttribute('data-hovered');
  await ui.clickNode(page, 'A/1');
  await expect(ui.terminalOf(page).locator('[data-marked]')).toHaveText([/ slave /]);
  await ui.press(page, t('workbench.new'));
  expect((await axeOf(page).analyze()).violations).toEqual([]);
});

test('a presented failover fits beside the workbench', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await ui.openPaused(page, 'three', 4);
  await ui.play(page);
  await page.keyboard.type('kz/');
  await expect(ui.terminalOf(page)).toBeVisible();
  await expect(ui.headlineOf(page)).toContainText('A/1 replaced A');
  // The browser computes the ratio in single precision, so a whole card can have 0.9999996.
  await expect(ui.cardOf(page, 'C/1')).toBeInViewport({ ratio: 0.99999 });
  await expect.poll(() => textFaultsOf(page)).toEqual([]);
});

test("an operation's script runs in the terminal, which offers its manual step", async ({
  page,
}) => {
  await page.goto('./#runbook-switch-master');
  await ui.addButton(page).click();
  await ui.chooseItem(page, /Sentinel/);
  await ui.allCommandsButton(page).click();
  await page.getByRole('button', { name: 'Rewind and run in a terminal' }).click();
  await page.getByRole('button', { name: 'Configure the clients and continue' }).click();

  await ui.expectOutput(ui.terminalOf(page, 2), /The script has finished\.\n$/);
  await expect(page.locator('[data-state="up"] > [data-arrow^="monitor"]').first()).toBeAttached();
});
