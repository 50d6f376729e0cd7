import { execSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';

const PACKAGE = join(import.meta.dirname, '../compat');
const BUILD = join(import.meta.dirname, '../../.build');
const MANIFESTS = ['package.json', 'package-lock.json', '.npmrc'];

/**
 * Installs the private package `test/compat`, unless its installation matches its lock file.
 *
 * @returns the package's `node_modules` folder
 */
export function installCompat(): string {
  const modules = join(PACKAGE, 'node_modules');
  const hash = createHash('sha256');
  for (const name of MANIFESTS) hash.update(readFileSync(join(PACKAGE, name)));
  const stamp = `.installed-${hash.digest('hex')}`;
  const isInstalled = (): boolean => existsSync(join(modules, stamp));
  if (isInstalled()) return modules;

  // Two test workers can get here at once, so each installs in its own folder and the first one wins.
  mkdirSync(BUILD, { recursive: true });
  const folder = mkdtempSync(join(BUILD, 'compat-'));
  try {
    for (const name of MANIFESTS) copyFileSync(join(PACKAGE, name), join(folder, name));
    execSync('npm ci --ignore-scripts --no-audit --prefer-offline', { cwd: folder, stdio: 'pipe' });
    writeFileSync(join(folder, 'node_modules', stamp), '');
    if (existsSync(modules) && !isInstalled()) renameSync(modules, join(folder, 'outdated'));
    renameSync(join(folder, 'node_modules'), modules);
  } catch (error) {
    if (!isInstalled()) throw error;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
  return modules;
}
