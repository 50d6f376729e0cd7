import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

test('a transcript with three terminals passes @costly', ({ page }) =>
  ui.playTranscript(page, 'replica-in-three-terminals.json'));

test('an edited file and the output follow Undo, a reload, a rewind and a link @costly', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  await ui.enter(terminal, 'vi a.conf');
  await expect(terminal.getByRole('textbox', { name: '/home/lab/a.conf' })).toBeFocused();
  await page.keyboard.insertText('requirepass 密码<b>');
  await ui.press(page, t('files.saveAndClose'));
  await expect(terminal.getByRole('textbox', { name: t('workbench.input') })).toBeFocused();
  await page.keyboard.type('cat a.');
  await page.keyboard.press('Tab');
  await expect(terminal.getByRole('textbox')).toHaveValue('cat a.conf ');
  await page.keyboard.press('Enter');
  const file = /^requirepass 密码<b>\n$/;
  await ui.expectOutput(terminal, file);

  await ui.pause(page);
  await ui.enter(terminal, 'rm a.conf\necho removed');
  await ui.expectOutput(terminal, /removed\n$/);
  await expect(ui.playButton(page)).toBeVisible();
  await ui.press(page, 'Undo: Paste into terminal 1');
  await ui.expectOutput(terminal, file);

  const { link } = await ui.share(page, { hasPasswords: true });
  // The run has a password, so the address names a copy that follows the run after a short delay.
  await expect.poll(() => page.evaluate(() => JSON.stringify(sessionStorage))).toContain(link);
  expect(page.url()).toContain('#saved.');
  await page.reload();
  await ui.expectOutput(terminal, file);
  await ui.cursorOf(page).press('Home');
  await ui.expectOutput(terminal, /^$/);
  await page.goto('about:blank');
  await page.goto(`./#${link}`);
  await ui.expectOutput(terminal, file);
  await ui.shareButton(page).click();
  await expect(ui.dialogOf(page)).toContainText(t('passwords.replaced'));
});

test('Enter directly after Tab runs the completed line', async ({ page }) => {
  const terminal = await ui.openLab(page);
  await ui.enter(terminal, 'echo hello > greeting; echo saved');
  await ui.expectOutput(terminal, /saved\n$/);
  await terminal.getByRole('textbox').fill('cat gre');

  // The worker cannot answer between two events of one task.
  await terminal.getByRole('textbox').evaluate((box) => {
    for (const key of ['Tab', 'Enter'])
      box.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });

  await ui.expectOutput(terminal, /saved\nhello\n$/);
  await expect(terminal.getByRole('textbox')).toHaveValue('');
});

test('the redis-cli prompt takes a copied session, and leads to the shell and back @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.play(page);
  await page.keyboard.press('/');
  const terminal = ui.terminalOf(page);
  await ui.enter(terminal, '127.0.0.1:6379> SET hello \\\n1\nOK\n127.0.0.1:6379> INCR hello\n');
  await expect(terminal.getByRole('log')).toContainText(/SET hello 1\nOK\n.*INCR hello\n.* 2\n/);

  await ui.enter(terminal, 'GET a\nGET hello');
  await expect(ui.ownClientOf(page)).toContainText('Reply to GET hello');
  // The first line was redirected to C, which therefore redirects the second.
  await expect(page.locator('[data-arrow^="redirect 2 "]')).toBeAttached();

  await ui.enter(terminal, 'pwd');
  await ui.press(page, t('hints.exitAndRun', { text: 'pwd' }));
  await ui.expectOutput(terminal, /unknown command 'pwd'.*\/home\/lab\n$/s);
  await ui.consoleButton(page).click();
  await page.keyboard.type('PING\n');
  await ui.expectOutput(terminal, /\/home\/lab\n10.0.0.1:7000> PONG\n10.0.0.1:7000> $/);
});

test('MONITOR under traffic keeps the last lines, and stops at Ctrl-C @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  await page.keyboard.type('/MONITOR\n');
  const log = page.getByRole('log');
  await expect(log).toContainText('MONITOR');
  await ui.speedButton(page).click();
  await page.getByRole('menuitemcheckbox', { name: /^10×/ }).click();
  if (await ui.playButton(page).isVisible()) await ui.play(page);
  await expect(log).toContainText('Older lines were dropped.');

  await ui.consoleLine(page).press('Control+c');
  await page.keyboard.type('ECHO after\n');

  await expect(log.locator('pre').last()).toHaveText('"after"');
  await expect(log.locator('pre')).toHaveCount(500);
});
