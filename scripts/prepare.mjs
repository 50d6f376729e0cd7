/**
 * npm's `prepare` script. It builds the package's contents, so that installing the package needs no
 * build step.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePageIsBuilt } from './buildPage.mjs';
import { bundlePackage } from './bundleNode.mjs';
import { ROOT } from './run.mjs';

// Skip the build if the development dependencies are not installed.
if (existsSync(join(ROOT, 'node_modules/vite'))) {
  if (!(await ensurePageIsBuilt())) process.exit(1);
  await bundlePackage();
}
