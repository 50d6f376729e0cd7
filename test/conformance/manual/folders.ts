/** The two folders in which a reader types the manual's commands. */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { ROOT } from '../../../bin/run.mjs';
import { bundlePackage } from '../../../scripts/build/bundleNode.mjs';
import { ensurePageIsBuilt } from '../../../scripts/build/buildPage.mjs';
import { IS_DIST_PUBLISHED, PUBLISHED_ENV } from '../../published/publishedSite.ts';

const NOT_CLONED = new Set(['.git', '.build', 'dist', 'node_modules']);
const BUILT = [
  'dist',
  '.build/page.fingerprint',
  '.build/node/package',
  '.build/node/package.fingerprint',
];

const VALUES = 'sentinel:\n  enabled: true\n';
const USER_FILES = {
  'package.json': '{ "name": "app" }',
  'values.yaml': VALUES,
  'values-prod.yaml': 'replica:\n  replicaCount: 5\n',
  'deploy/redis-values.yaml': VALUES,
};

/** Copies the sources and, in the gate, its build. The manual calls the reader's course FOLDER. */
export async function createClone(clone: string): Promise<void> {
  cpSync(ROOT, clone, { recursive: true, filter: (path) => !NOT_CLONED.has(basename(path)) });
  cpSync(join(ROOT, PUBLISHED_ENV.SLOTSCOPE_COURSE), join(clone, 'FOLDER'), { recursive: true });
  if (!IS_DIST_PUBLISHED) return;
  await Promise.all([ensurePageIsBuilt(), bundlePackage()]);
  for (const path of BUILT) cpSync(join(ROOT, path), join(clone, path), { recursive: true });
}

export function createUserProject(project: string): void {
  for (const [path, text] of Object.entries(USER_FILES)) {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text);
  }
}
