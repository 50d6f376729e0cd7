import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test('a dropped file is tested, and keeps its findings while a result is watched @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  const sheet = ui.testPageOf(page);
  const finding = sheet.getByText('no-failover/cache');
  const killed = sheet.getByRole('row', { name: /^.?cache.? is killed/ });
  await ui.dropAll(page, [['compose.yml', 'services:\n  cache:\n    image: redis:7.0\n']]);
  await expect(sheet.getByText(t('test.stops_kill', { node: 'cache' }))).toBeVisible();
  await expect(finding).toBeVisible();

  await test.step('the deployment has become the open run', async () => {
    await ui.backButton(sheet).click();
    await expect(ui.cardOf(page, 'cache')).toBeVisible();
    await page
      .getByRole('region', { name: t('topbar.place_test') })
      .getByRole('button')
      .click();
    await expect(finding).toBeVisible();
  });
  await test.step('a harmful row leads to its finding', async () => {
    await ui.press(killed.first(), like('test.toFinding'));
    await expect(
      sheet.getByRole('listitem').filter({ hasText: 'no-failover/cache' }),
    ).toBeFocused();
  });
  await test.step('a fix fills the second column', async () => {
    await sheet
      .getByRole('button', { name: t('test.tryFix') })
      .first()
      .click();
    await expect(killed.first().getByRole('cell').last()).toContainText(/\d s/);
    await expect(killed.first()).toContainText(t('helped.helps_neverServed'));
  });
  await test.step('a result opens its run, and Back returns', async () => {
    await killed
      .first()
      .getByRole('button', { name: t('test.noRecovery') })
      .click();
    await expect(sheet).toBeHidden();
    await expect(ui.cardOf(page, 'cache')).toBeVisible();
    await expect(page.getByRole('region', { name: t('topbar.place_test') })).toContainText(
      'compose.yml',
    );
    await page.goBack();
    await expect(finding).toBeVisible();
  });
  await test.step('Many runs returns to the same findings', async () => {
    await sheet.getByRole('button', { name: t('test.moreQuestions') }).click();
    await ui.chooseItem(page, t('runs.topic_fsync'));
    await ui.backButton(ui.manyRunsOf(page)).click();
    await expect(finding).toBeVisible();
  });
});

test('a dropped folder is tested with the files that its Compose file mounts', async ({ page }) => {
  const folder = test.info().outputPath('project');
  const service = `services:
  cache:
    image: redis:7.0
    command: redis-server /etc/redis.conf
    volumes: ['./conf/redis.conf:/etc/redis.conf']
`;
  mkdirSync(join(folder, 'conf'), { recursive: true });
  writeFileSync(join(folder, 'compose.yml'), service);
  writeFileSync(join(folder, 'conf/redis.conf'), 'appendonli yes\n');
  await ui.openCluster(page);
  const session = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await session.send('Input.dispatchDragEvent', { type, x: 400, y: 400, data });

  await expect(ui.testPageOf(page)).toContainText('project/conf/redis.conf, line 1');
});

test('a second pasted text joins the first, and the name stays readable on a phone @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  const sheet = ui.testPageOf(page);
  const menu = ui.buttonOf(sheet, /^pasted text/);
  await page.evaluate(() => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/plain', 'port 6379\nappendonly yes\n');
    document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
  });
  await page.setViewportSize({ width: 390, height: 844 });
  await menu.click();
  await ui.pasteItem(page).click();
  await page.getByRole('textbox').fill('port 6380\nreplicaof 127.0.0.1 6379\n');
  await page.getByRole('button', { name: t('test.pasteSubmit') }).click();

  await expect(menu).toContainText('pasted text 2');
  expect((await menu.boundingBox())?.width).toBeGreaterThan(130);
  await sheet.getByRole('button', { name: t('test.combine', { count: 1 }) }).click();
  await expect(menu).toContainText('pasted text, pasted text 2');
});

test('Test says that it is reading a paste @costly', async ({ page }) => {
  await ui.openCluster(page);
  await ui.testButton(page).click();
  const sheet = ui.testPageOf(page);
  await expect(sheet.getByRole('table')).toBeVisible();
  const seen = await sheet.evaluateHandle((element) => {
    const headings = new Set<string | undefined>();
    const note = (): unknown => headings.add(element.querySelector('h2[aria-busy]')?.textContent);
    new MutationObserver(note).observe(element, { subtree: true, childList: true });
    return headings;
  });
  await ui.paste(page, 'services:\n  cache:\n    image: redis:7.0\n');

  await expect(sheet.getByText('no-failover/cache')).toBeVisible();
  expect(await seen.evaluate((all) => [...all])).toContain(t('test.reading'));
});
