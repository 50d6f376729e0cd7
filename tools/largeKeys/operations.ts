/** The operations on large keys whose CPU time is compared with real servers. */

const ELEMENTS = 300_000;
const BATCH = 1_000;

/** The servers' defaults differ, so every comparison frees values in the main thread. */
export const CONFIG: Readonly<Record<string, string>> = {
  'enable-debug-command': 'yes',
  'maxmemory-policy': 'volatile-lru',
  'lazyfree-lazy-expire': 'no',
  'lazyfree-lazy-eviction': 'no',
  'lazyfree-lazy-server-del': 'no',
  'lazyfree-lazy-user-del': 'no',
};

export interface LargeOperation {
  readonly key: keyof typeof BUILDERS;
  /** The commands that are not measured. */
  readonly before: readonly string[];
  readonly measured: readonly string[];
}

const BUILDERS = {
  hash: { command: 'HSET', words: (n: number) => [`field:${n}`, `value:${n}`] },
  set: { command: 'SADD', words: (n: number) => [`member:${n}`] },
  // Multiplying by a prime keeps the scores out of insertion order.
  zset: { command: 'ZADD', words: (n: number) => [String((n * 7_919) % ELEMENTS), `member:${n}`] },
  list: { command: 'RPUSH', words: (n: number) => [`element:${(n * 7_919) % ELEMENTS}`] },
};

export function* buildCommands(key: LargeOperation['key']): Generator<string[]> {
  const { command, words } = BUILDERS[key];
  for (let first = 0; first < ELEMENTS; first += BATCH)
    yield [command, key, ...Array.from({ length: BATCH }, (_, at) => words(first + at)).flat()];
}

function on(
  key: LargeOperation['key'],
  ...lines: readonly string[]
): Record<string, LargeOperation> {
  return Object.fromEntries(lines.map((line) => [line, { key, before: [], measured: [line] }]));
}

export const OPERATIONS: Readonly<Record<string, LargeOperation>> = {
  ...on('hash', 'HGETALL hash', 'HKEYS hash', 'HSCAN hash 0 COUNT 1000000', 'DUMP hash'),
  ...on('hash', 'COPY hash other', 'DEL hash', 'SET hash text', 'FLUSHALL SYNC'),
  ...on('set', 'SMEMBERS set', 'SUNIONSTORE other set', 'SPOP set 100000', 'DEL set'),
  ...on('zset', 'ZRANGE zset 0 -1', 'ZRANGE zset 0 -1 WITHSCORES', 'ZUNIONSTORE other 1 zset'),
  ...on('zset', 'ZRANGESTORE other zset 0 -1', 'ZREMRANGEBYRANK zset 1 -1', 'DEL zset'),
  ...on('list', 'LRANGE list 0 -1', 'LREM list 0 absent', 'SORT list ALPHA'),
  'SINTER of equal sets': {
    key: 'set',
    before: ['COPY set other'],
    measured: ['SINTER set other'],
  },
  'RENAME onto a set': { key: 'set', before: ['SET other text'], measured: ['RENAME other set'] },
  'expiry of a hash': {
    key: 'hash',
    before: ['DEBUG SET-ACTIVE-EXPIRE 0', 'PEXPIRE hash 50', 'DEBUG SLEEP 0.1'],
    measured: ['EXISTS hash'],
  },
  'eviction of a hash': {
    key: 'hash',
    before: ['EXPIRE hash 1000'],
    measured: ['CONFIG SET maxmemory 5mb', 'EXISTS hash'],
  },
};
