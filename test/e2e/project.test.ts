import { mkdirSync, writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { expect } from '@playwright/test';
import { tarOf } from '../support/tarOf.ts';
import { writeClusterNodes } from '../../tools/measure/measurePaste.ts';
import { test } from './fixtures.ts';
import { writeLegacyZip } from './legacyZip.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

const COMPOSE = 'services:\n  cache:\n    image: bitnami/redis:7.2\n    env_file: .env\n';
const PLAIN_COMPOSE = 'services:\n  cache:\n    image: redis:7\n';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

test('a dropped project goes where git clone would put it, and follows Undo, a reload and Test', async ({
  page,
}, info) => {
  const folder = info.outputPath('demo-main');
  mkdirSync(`${folder}/node_modules`, { recursive: true });
  writeFileSync(`${folder}/.env`, 'ALLOW_EMPTY_PASSWORD=yes\n');
  writeFileSync(`${folder}/compose.yaml`, COMPOSE);
  writeFileSync(`${folder}/show.sh`, '#!/bin/sh\ncat .env\n');
  const archive = info.outputPath('other.tar.gz');
  const tar = await tarOf({ 'a.conf': 'port 1\n' });
  // Unlike Node, a browser cannot unpack a gzip file with two members by itself.
  writeFileSync(
    archive,
    Buffer.concat([gzipSync(tar.subarray(0, 99)), gzipSync(tar.subarray(99))]),
  );
  const terminal = await ui.openLab(page);
  const added = terminal.locator('[data-hint=projectAdded]');

  await ui.enter(terminal, 'git clone https://example.org/ann/demo.git');
  await expect(terminal.locator('[data-hint=cloneProject]')).toBeVisible();
  await ui.dropPath(page, folder);
  await expect(added).toContainText(t('hints.projectSkipped_tooling', { names: 'node_modules/' }));

  await ui.dropPath(page, archive);
  await expect(added.last()).toContainText('/home/lab/other');
  await page.getByRole('button', { name: t('undo.addProject', { name: 'other' }) }).click();
  await expect(added).toHaveCount(1);

  await ui.enter(terminal, 'ls; cd demo; ./show.sh');
  await ui.expectOutput(terminal, /\ndemo\nALLOW_EMPTY_PASSWORD=yes\n/);
  await page.reload();
  await expect(added).toHaveCount(1);

  await ui.enter(terminal, 'kubectl get pods');
  await ui.press(page, t('hints.openInTest'));
  await expect(ui.buttonOf(page, /^demo/)).toBeVisible();
});

test('a folder with too many files is refused, unless they are source code', async ({
  page,
}, info) => {
  const terminal = await ui.openLab(page);
  for (const suffix of ['conf', 'java']) {
    const folder = info.outputPath(suffix);
    mkdirSync(folder, { recursive: true });
    writeFileSync(`${folder}/compose.yaml`, COMPOSE);
    for (let at = 0; at <= 500; at++) writeFileSync(`${folder}/${at}.${suffix}`, 'a');
  }

  await ui.dropPath(page, info.outputPath('conf'));
  await expect(
    page.getByText(t('notices.fileProject_tooLarge', { files: 500, mb: 2 })).first(),
  ).toBeVisible();

  await ui.dropPath(page, info.outputPath('java'));
  await expect(terminal).toContainText(
    t('hints.projectAdded', { path: '/home/lab/java', files: 1 }),
  );
});

test('outside a lab, an archive opens in Test despite its Makefile and its sources @costly', async ({
  page,
}, info) => {
  const sources = Array.from({ length: 1_200 }, (_, at) => [`shop/${at}.java`, 'a']);
  const files = {
    'shop/compose.yaml': PLAIN_COMPOSE,
    'shop/Makefile': 'all:\n\techo hi\n',
  };
  const archive = info.outputPath('download.zip');
  await writeLegacyZip(archive, { ...files, ...Object.fromEntries(sources) });
  await page.goto('./');
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(0);

  // The picture of a playing run can replace the element under the pointer before the drop arrives.
  await ui.dropPath(page, archive, { x: 60, y: 20 });

  await expect(ui.buttonOf(page, /^shop · /)).toBeVisible();
});

test.describe('in a Russian browser', () => {
  test.use({ locale: 'ru-RU' });

  test('the user chooses the encoding of names that are not UTF-8, or cancels @costly', async ({
    page,
  }, info) => {
    const archive = info.outputPath('download.zip');
    await writeLegacyZip(archive, { '\xC5\xE4\xD6\xC3/compose.yaml': PLAIN_COMPOSE });
    await page.goto('./#test');
    const testPage = ui.dialogOf(page);
    await expect(testPage).toBeVisible();
    const dialog = ui.encodingDialogOf(page);
    const encoding = dialog.getByRole('combobox');

    await ui.dropPath(page, archive);
    await expect(encoding).toHaveValue('ibm866');
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    await expect(testPage).toBeVisible();

    await ui.dropPath(page, archive);
    await encoding.selectOption({ label: t('archive.gbk') });
    await expect(dialog.getByRole('status')).toHaveText('配置');
    await ui.press(page, t('archive.open'));
    await expect(ui.buttonOf(page, /^配置 · /)).toBeVisible();
  });
});

test('a key that is pressed in an empty lab does not lock the terminal @costly', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  await page.evaluate('document.activeElement.blur()');
  await page.keyboard.press('+');

  await terminal.getByRole('textbox').click();
  await page.keyboard.type('echo hello\n');

  await ui.expectOutput(terminal, /^hello\n/);
});

test('a pasted cluster that is too large for a table opens and plays @costly', async ({ page }) => {
  await page.goto('./');
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(0);
  await ui.dropFile(page, writeClusterNodes(202));
  await expect(page.getByRole('heading', { name: t('test.nothingSimulated') })).toBeVisible();

  await ui.press(page, t('test.openRun'));

  await expect(ui.dialogOf(page)).toBeHidden();
  await expect(page.getByText(t('test.backToTest', { count: 0 }))).toBeVisible();
  await expect.poll(() => ui.clockOf(page)).toBeGreaterThan(6);
});

test("a hint's fix is confirmed, and the failed line can then run again @costly", async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  const line = 'redis-cli debug sleep 0';
  await ui.enter(terminal, `redis-server --daemonize yes\n${line}`);

  await ui.press(page, t('hints.enableDebug'));
  await expect(terminal).toContainText(t('hints.applied'));
  await ui.press(page, t('hints.runAgain', { text: line }));
  await ui.expectOutput(terminal, /\nOK\n$/);
});

test('a firewall rule offers a partition, and an unsupported program is named once @costly', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  await ui.enter(
    terminal,
    'for p in 1 2; do redis-server --port $p --daemonize yes; done; tcpdump',
  );
  await expect(terminal.locator('[data-hint=unsupported]')).toContainText(t('hints.unsupported'));

  await ui.enter(terminal, 'iptables -A INPUT -p tcp --dport 1 -j DROP');
  await terminal.getByRole('button', { name: t('faults.wall') }).click();
  await expect(ui.headlineBarOf(page)).toContainText(t('stage.drawHint'));
});
