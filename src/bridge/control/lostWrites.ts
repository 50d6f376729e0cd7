/** The output of LOST: acknowledged writes that no running node has, each with its reason. */
import type { LiveWorld } from '../../host/live/LiveWorld.ts';
import { quoteWord } from '../../engine/RespReader.ts';
import type { WriteLossReason } from '../../protocol/Trace.ts';
import type { LostWrite } from '../library/slotscope.d.ts';
import { textOf } from './bytes.ts';

const WHY: Readonly<Record<WriteLossReason, string>> = {
  asyncReplication: 'its master was replaced before the write had reached the successor',
  minorityMaster: 'its master was on the losing side of a partition',
  promotedByHand: 'its master took it after REPLICAOF NO ONE had made another one',
  replacedMaster: 'its master took it after the Sentinels had named another one',
  resumedMaster: 'its master took it on waking from a pause in which it had been replaced',
  isolatedRestart: 'its master took it after a restart, not knowing that it had been replaced',
  emptyRestart: 'its master came back without it, and its replicas copied that',
  notOnDisk: 'it had not reached the append-only file on disk when its master stopped',
  staleVote: 'its master was elected by votes that were out of date',
  neverSynced: 'a replica that never had the data became the master',
  behindCopy: 'a replica that had been down meanwhile became the master',
  slotSteal: 'another master took its slot, without the keys',
  clustersMet: 'two clusters met, and its master was in the one that lost',
  overwrittenByOlder: 'an older value took its place',
  unexplained: 'the reason is not known',
};

/** Oldest first; one entry without a command stands for all that are not known by name. */
function lostWrites(world: LiveWorld): readonly LostWrite[] {
  const { named, count } = world.lostWrites();
  const ports = world.ports();
  const known = named.map(({ key, argv, node, atMs, reason }) => ({
    key,
    command: [...argv],
    port: ports[node] ?? 0,
    timeMs: atMs,
    reason,
    why: WHY[reason],
  }));
  const more = count - named.length;
  if (more === 0) return known;
  const why = `${more} more are lost: older ones, or typed at the page's console`;
  return [{ key: '', command: [], port: 0, timeMs: 0, reason: 'unnamed', why }, ...known];
}

export function lostData(world: LiveWorld): readonly LostWrite[] {
  return lostWrites(world).map((one) => ({
    ...one,
    key: textOf(one.key),
    command: one.command.map(textOf),
  }));
}

const WORD_CHARS_MAX = 60;
const WORDS_MAX = 8;

/** `31.204 7000 "set" "order" "1": its master …`, with the seconds that STATUS counts. */
export function lostLines(world: LiveWorld): readonly string[] {
  return lostWrites(world).map(({ command, port, timeMs, why }) => {
    if (command.length === 0) return why;
    const words = command.slice(0, WORDS_MAX).map(shown);
    if (command.length > WORDS_MAX) words.push('...');
    return `${(timeMs / 1_000).toFixed(3)} ${port} ${words.join(' ')}: ${why}`;
  });
}

function shown(word: string): string {
  return `${quoteWord(word.slice(0, WORD_CHARS_MAX))}${word.length > WORD_CHARS_MAX ? '...' : ''}`;
}
