/**
 * npm's `prepare` script. It builds the package's contents, so that installing the package needs no
 * build step.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../bin/run.mjs';

// Skip the build if the development dependencies are not installed. The build scripts import those
// dependencies, so they are loaded only after this check.
if (existsSync(join(ROOT, 'node_modules/vite'))) {
  const { ensurePageIsBuilt } = await import('./build/buildPage.mjs');
  const { bundlePackage } = await import('./build/bundleNode.mjs');
  const [isPageBuilt] = await Promise.all([ensurePageIsBuilt(), bundlePackage()]);
  if (!isPageBuilt) process.exit(1);
}
