/**
 * npm's `prepare` script. An archive and an installation from a Git URL get the site and the package, so
 * that they need no build step. A clone builds each of them when it is first used.
 */
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../bin/run.mjs';

/** Whether npm is working in this project, without packing it or installing it elsewhere. */
function isClone() {
  const { npm_config_local_prefix: project, npm_command: command, npm_config_global } = process.env;
  const isLeaving = command === 'pack' || command === 'publish' || npm_config_global === 'true';
  return !isLeaving && project !== undefined && realpathSync(project) === realpathSync(ROOT);
}

// The build scripts need the development dependencies, so they are loaded only after this check.
if (existsSync(join(ROOT, 'node_modules/vite'))) {
  const { bundlePackage, deferPackage } = await import('./build/bundleNode.mjs');
  if (isClone()) deferPackage();
  else {
    const { ensurePageIsBuilt } = await import('./build/buildPage.mjs');
    const [isPageBuilt] = await Promise.all([ensurePageIsBuilt(), bundlePackage()]);
    if (!isPageBuilt) process.exit(1);
  }
}
