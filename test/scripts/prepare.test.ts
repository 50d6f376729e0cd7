import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../bin/run.mjs';

test('the prepare script succeeds without the development dependencies', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'slotscope-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  for (const folder of ['bin', 'scripts'])
    cpSync(join(ROOT, folder), join(cwd, folder), { recursive: true });

  const { status, stderr } = spawnSync(process.execPath, ['scripts/prepare.mjs'], { cwd });

  expect([status, String(stderr)]).toEqual([0, '']);
});
