/** A slot that is half moved: its keys, and what redis-cli --cluster reshard would have typed so far. */
import { hostIp } from '../../formats/setup/expandSetup.ts';
import type { WorldInput } from '../../protocol/WorldInput.ts';
import { idOf, slotOf, typed } from './cluster.ts';

const FIRST_PORT = 7_000;
const KEYS = 40;
/** All keys of the incidents, and nothing else, carry this tag. */
const SLOT = slotOf('t');

/** `{t}:1` holds v1, and so on. */
export function keyOf(number: number): string {
  return `{t}:${number}`;
}

/** Forty keys of the slot, written at its owner. */
export function fill(owner: number): WorldInput {
  const pairs = Array.from({ length: KEYS }, (_, at) => [keyOf(at + 1), `v${at + 1}`]);
  return typed(owner, ['MSET', ...pairs.flat()]);
}

/** Both sides are told, the target first. */
export function open(source: number, target: number): readonly WorldInput[] {
  return [
    typed(target, `CLUSTER SETSLOT ${SLOT} IMPORTING ${idOf(source)}`),
    typed(source, `CLUSTER SETSLOT ${SLOT} MIGRATING ${idOf(target)}`),
  ];
}

/** Moves so many keys, from the last one on. */
export function migrate(source: number, target: number, count: number): WorldInput {
  const keys = Array.from({ length: count }, (_, at) => keyOf(KEYS - at));
  const port = String(FIRST_PORT + target);
  return typed(source, ['MIGRATE', hostIp(target), port, '', '0', '5000', 'KEYS', ...keys]);
}

/** The first key alone, by a redis-cli of its own that waits as long as it takes. */
export function migrateFirst(source: number, target: number, timeoutMs: number): WorldInput {
  const port = String(FIRST_PORT + target);
  return typed(source, ['MIGRATE', hostIp(target), port, keyOf(1), '0', String(timeoutMs)], 2);
}
