import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { SERVICE_WORKER, writeOfflineList } from '../../../tools/vite/offlineFiles.mjs';

test('the offline list has no file that a host hides or edits', () => {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  mkdirSync(join(folder, 'assets'));
  const needed = ['assets/page.js', 'icon.svg', 'manifest.webmanifest'];
  for (const path of [...needed, '_headers', '_redirects', 'CNAME', '404.html', 'index.html'])
    writeFileSync(join(folder, path), '</head>');
  writeFileSync(join(folder, SERVICE_WORKER), '{"OFFLINE_FILES":""}');

  writeOfflineList(folder);

  const { id, hashes } = JSON.parse(readFileSync(join(folder, SERVICE_WORKER), 'utf8'));
  expect(Object.keys(hashes)).toEqual(needed);
  expect(readFileSync(join(folder, 'index.html'), 'utf8')).toContain(`content="${id}"`);
});
