/**
 * A scenario in which a script takes a lock during a failover, and two clients both acquire the
 * same lock.
 */
import type { TimedInput, WorldInput } from '../protocol/WorldInput.ts';
import { operation } from './operate/cluster.ts';
import type { Scenario } from './Scenario.ts';
import { at, cut, HEAL, kill } from './sentinel/watch.ts';

/** Node indices of master B, which owns the slot of the key `lock:order`, and of its replica. */
const B = 1;
const B1 = 4;
const OTHERS = [0, 2, 3, 4, 5];

/** A Lua script that takes the lock for a minute if it is free, and returns the lock's holder. */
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
    en: 'A script grants ann a lock for a minute and rejects bob. B crashes at 10 s, and bob asks B/1 at 16 s. If B was partitioned, B/1 never received ann’s lock, so both hold it. Open redis-cli to watch, or see a node’s scripts in its Sync tab.',
    zh: 'ann 通过脚本加锁一分钟，bob 加锁被拒绝。B 在第 10 秒宕机，第 16 秒 bob 向 B/1 申请锁。如果 B 之前已被隔离，B/1 就没有收到 ann 的锁，于是两人同时持有这把锁。打开 redis-cli 观察，或点击节点，在“同步”页查看脚本。',
  },
  { en: 'In its last second B is', zh: 'B 宕机前一秒的状态' },
  [
    [
      { en: 'partitioned', zh: '被隔离' },
      {},
      [...at(9, cut([B], OTHERS)), ...ANN, ...at(11, HEAL), ...BOB_AGAIN],
    ],
    [{ en: 'connected', zh: '保持连接' }, {}, [...ANN, ...BOB_AGAIN]],
  ],
);
