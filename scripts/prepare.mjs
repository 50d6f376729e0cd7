/**
 * npm's `prepare` script. It builds the package's contents, so that installing the package needs no
 * build step.
 */
import { existsSync } from 'node:fs';
import { constants, getPriority, setPriority } from 'node:os';
import { join } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { ROOT } from '../bin/run.mjs';
import { SHORT_RUN_FLAGS } from '../bin/shortRunFlags.mjs';

// Skip the build if the development dependencies are not installed. The build scripts import those
// dependencies, so they are loaded only after this check.
if (existsSync(join(ROOT, 'node_modules/vite'))) {
  for (const flag of SHORT_RUN_FLAGS) setFlagsFromString(flag);
  const { ensurePageIsBuilt } = await import('./build/buildPage.mjs');
  const page = ensurePageIsBuilt();
  // The page's build, which has started in another process, takes longest and gets the CPU first.
  setPriority(Math.max(getPriority(), constants.priority.PRIORITY_BELOW_NORMAL));
  const { bundlePackage } = await import('./build/bundleNode.mjs');
  const [isPageBuilt] = await Promise.all([page, bundlePackage()]);
  if (!isPageBuilt) process.exit(1);
}
