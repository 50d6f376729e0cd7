/** The test of the manual's commands runs `npm pack`, and the package's tests reuse that archive. */
import { cpSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from '../../bin/run.mjs';
import { fingerprintOf } from '../../scripts/build/fingerprint.mjs';

const CACHE = join(ROOT, '.build/packed');
/** The page's stamp covers dist, the documents and the sources of the bundle. */
const CONTENTS = ['.build/page.fingerprint', 'bin', 'examples', 'scripts', 'LICENSE'];

/** The file exists only if a project with the same contents has been packed. */
export function cachedArchivePath(project = ROOT): string {
  return join(CACHE, `${fingerprintOf(CONTENTS, project)}.tgz`);
}

export function cacheArchive(project: string, archive: string): void {
  rmSync(CACHE, { recursive: true, force: true });
  cpSync(join(project, archive), cachedArchivePath(project));
}
