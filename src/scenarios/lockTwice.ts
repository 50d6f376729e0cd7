/** A lock that a script takes, through the failover of its master: who is told that it is theirs? */
import type { TimedInput, WorldInput } from '../protocol/WorldInput.ts';
import { operation } from './operate/cluster.ts';
import type { Scenario } from './Scenario.ts';
import { at, cut, HEAL, kill } from './sentinel/watch.ts';

/** The slot of `lock:order` is B's. */
const [B, B1] = [1, 4];
const OTHERS = [0, 2, 3, 4, 5];

/** Takes the lock for a minute unless somebody has it, and tells who has. */
const TAKE =
  "redis.call('SET', KEYS[1], ARGV[1], 'NX', 'PX', 60000) return redis.call('GET', KEYS[1]) .. ' has the lock'";

function take(node: number, who: string): WorldInput {
  const argv = ['EVAL', TAKE, '1', 'lock:order', who];
  return { type: 'console.command', console: 0, node, argv, follow: false };
}

const ANN: readonly TimedInput[] = [
  ...at(9.3, take(B, 'ann')),
  ...at(9.6, take(B, 'bob')),
  ...at(10, ...kill(B)),
];
const BOB_AGAIN = at(16, take(B1, 'bob'));

export const LOCK_TWICE: Scenario = operation(
  'lockTwice',
  {
    en: 'A script gives ann a lock for a minute, and refuses bob. B dies at 10 s, and at 16 s bob asks B/1. If B was cut off, B/1 never heard of ann: both hold the lock. Watch the console; the inspector has each script under Replication.',
    zh: '一个脚本把锁交给 ann 一分钟，并拒绝了 bob。B 在第 10 秒死亡，第 16 秒 bob 去问 B/1。如果 B 之前已被切断，B/1 从未听说过 ann：两人同时持有这把锁。请看控制台；检视器的“复制”页列出了每个脚本。',
  },
  { en: 'In its last second B is', zh: '最后一秒里 B' },
  [
    [
      { en: 'cut off', zh: '被切断' },
      {},
      [...at(9, cut([B], OTHERS)), ...ANN, ...at(11, HEAL), ...BOB_AGAIN],
    ],
    [{ en: 'connected', zh: '保持连接' }, {}, [...ANN, ...BOB_AGAIN]],
  ],
);
