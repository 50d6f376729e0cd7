import { expect } from '@playwright/test';
import { readFileSync } from 'node:fs';
import { listEvents, openRunning, type } from './controls.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';

test('the Persistence tab enables the append-only file, and downloads and uploads files', async ({
  page,
}) => {
  await openRunning(page);
  await page.keyboard.press('8');
  const panel = page.getByRole('region', { name: t('disk.title') });
  await expect(panel.getByText(t('disk.noAof'))).toBeVisible();
  await panel.getByRole('button', { name: 'Turn on appendonly' }).click();
  await expect(panel.getByRole('radio', { name: 'everysec' })).toBeChecked();
  await expect(panel.getByText(like('disk.cutTakes', { name: 'A', count: /\d+/ }))).toBeVisible();

  const folder = page.waitForEvent('download');
  await panel.getByRole('button', { name: 'Download AOF folder' }).click();
  expect((await folder).suggestedFilename()).toBe('A-appendonlydir.tar');

  await type(page, 'SAVE');
  const dump = page.waitForEvent('download');
  await panel.getByRole('button', { name: 'Download dump.rdb' }).click();
  const path = await (await dump).path();
  const bytes = readFileSync(path);
  expect(bytes.toString('latin1', 0, 9)).toBe('REDIS0010');

  const give = async (name: string, buffer: Buffer): Promise<void> => {
    const chooser = page.waitForEvent('filechooser');
    await panel.getByRole('button', { name: t('disk.give') }).click();
    await (await chooser).setFiles({ name, mimeType: 'application/octet-stream', buffer });
  };
  await give('torn.rdb', bytes.subarray(0, -20));
  await expect(
    page.getByText(like('notices.error', { text: /.*Unexpected EOF reading RDB file/ })),
  ).toBeVisible();
  await give('dump.rdb', bytes);
  await listEvents(page);
  await expect(
    page.getByText(like('timeline.nodeFilesGiven', { node: 'A' })).first(),
  ).toBeVisible();
});
