import { execSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../bin/run.mjs';

function copyProject(...paths: readonly string[]): string {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of paths) cpSync(join(ROOT, path), join(folder, path), { recursive: true });
  return folder;
}

test('the prepare script succeeds without the development dependencies', () => {
  const cwd = copyProject('bin', 'scripts');

  const { status, stderr } = spawnSync(process.execPath, ['scripts/prepare.mjs'], { cwd });

  expect([status, String(stderr)]).toEqual([0, '']);
});

test('a clone builds nothing when it is installed, and the package when it is first imported @costly', () => {
  const cwd = copyProject(
    'bin',
    'scripts',
    'src',
    'tools/vite',
    'package.json',
    'vite.package.config.ts',
  );
  symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction');
  const runNode = (...args: string[]) =>
    spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  const program = "import { startServer } from 'slotscope'; console.log(typeof startServer);";

  execSync('npm run prepare', { cwd });

  expect(existsSync(join(cwd, 'dist'))).toBe(false);
  expect(runNode('--input-type=module', '--eval', program)).toMatchObject({
    stdout: 'function\n',
    stderr: expect.stringContaining('Building the slotscope package'),
  });

  execSync('npm run prepare', { cwd });

  expect(runNode('bin/slotscope.mjs', 'check', '--help')).toMatchObject({ status: 0, stderr: '' });
});
