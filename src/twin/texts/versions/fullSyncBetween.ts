/**
 * Decides from two real versions whether a full sync works. The twin cannot decide that, because the
 * nearest simulated server may have another RDB format.
 */
import { serversOf, versionNumber } from '../../../protocol/servers/releases.ts';
import { releaseOfServer, seriesOf, type NodeRelease } from './NodeRelease.ts';

/** `unknown` means that the result depends on the data, or on a version that is not known exactly. */
export type SyncResult = 'works' | 'fails' | 'unknown';

/**
 * The Redis releases that raised the RDB version, to 9, 10, 11, 12 and 14. The list need not be
 * complete, because a newer master within one interval gives `unknown`.
 */
const NEW_FORMATS = ['5.0', '7.0', '7.2', '7.4', '8.8'].map(versionNumber);
/** Valkey loads the format of this Redis release, and sends it to every replica but Valkey 9. */
const FORKED_FROM = versionNumber('7.2');
const FIRST_OWN_FORMAT = versionNumber('9.0');

interface Exact {
  readonly isValkey: boolean;
  readonly number: number;
}

/** @param isRelaxed whether the replica has `rdb-version-check relaxed` */
export function fullSyncBetween(
  master: NodeRelease,
  replica: NodeRelease,
  isRelaxed = false,
): SyncResult {
  if (seriesOf(master) === seriesOf(replica)) return 'works';
  const [[oldMaster, newMaster], [oldReplica, newReplica]] = [rangeOf(master), rangeOf(replica)];
  const worst = between(newMaster, oldReplica, isRelaxed);
  return worst === between(oldMaster, newReplica, isRelaxed) ? worst : 'unknown';
}

/** The oldest and the newest minor release that an image's tag may stand for. */
function rangeOf({ product, version }: NodeRelease): readonly [Exact, Exact] {
  const [major = '', minor] = version.split('.');
  const exact = (text: string): Exact => ({
    isValkey: product === 'Valkey',
    number: versionNumber(text),
  });
  if (major === '') return [exact(releaseOfServer(serversOf(product)[0]).version), exact('99')];
  return [exact(`${major}.${minor ?? 0}`), exact(`${major}.${minor ?? 99}`)];
}

function between(master: Exact, replica: Exact, isRelaxed: boolean): SyncResult {
  const isSameProduct = master.isValkey === replica.isValkey;
  if (isSameProduct && replica.number >= master.number) return 'works';
  if (formatOf(master) > formatOf(replica))
    return replica.isValkey && isRelaxed ? 'unknown' : 'fails';
  // Valkey 9 cannot write a hash with a field TTL in the older format.
  const hasOwnFormat = master.isValkey && master.number >= FIRST_OWN_FORMAT;
  return hasOwnFormat || (isSameProduct && !master.isValkey) ? 'unknown' : 'works';
}

function formatOf({ isValkey, number }: Exact): number {
  return NEW_FORMATS.findLastIndex((first) => first <= (isValkey ? FORKED_FROM : number));
}
