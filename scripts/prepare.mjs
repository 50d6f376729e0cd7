/** npm's `prepare`: builds what the package holds, so that nothing is left to build where it is installed. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ensurePageIsBuilt } from './buildPage.mjs';
import { bundlePackage } from './bundleNode.mjs';
import { ROOT } from './run.mjs';

// Without the packages of development there is nothing to build with.
if (existsSync(join(ROOT, 'node_modules/vite'))) {
  if (!(await ensurePageIsBuilt())) process.exit(1);
  await bundlePackage();
}
