/**
 * Generates every stream command and option, on streams of one listpack node and of many.
 *
 * The two servers' clocks differ slightly. `*` is therefore used only when the stream's last ID is
 * far ahead of both clocks, and an entry is idle either for no time or for hours.
 */
import type { Draw } from '../Draw.ts';
import type { Argv, Family, Rule } from '../Family.ts';

const HOUR_MS = 3_600_000;
const MAX = '18446744073709551615';
/** This stream has groups but no consumers, whose timestamps would appear in its DUMP. */
const TIMELESS = 'stream:3';
/** A millisecond timestamp in the far future. */
const FUTURE = '99999999999999';

const ODD_IDS = [
  ...'0|0-0|0-1|-|+|$|>||1-|-1|1--1|1-2-3|(|(-|(0-0| 3|+4-+1|007-01|5- -1'.split('|'),
  ...'3-1\0x +\0 1-*x *-1 18446744073709551616 9007199254740993-9007199254740992'.split(' '),
  `${'0'.repeat(126)}5`,
  `${'0'.repeat(127)}5`,
  `(${MAX}-${MAX}`,
];
/**
 * Extreme stream IDs. The maximum sequence number appears only with timestamps that are never used
 * in the `<ms>-*` form.
 */
const EDGE_IDS = [
  `77-${MAX}`,
  `${MAX}-${MAX}`,
  `${MAX}-0`,
  '9223372036854775808-9223372036854775807',
];

const sharedKey = (draw: Draw): string =>
  draw.chance(96) ? `stream:${draw.below(3)}` : draw.pick(['missing:stream', 'string:0', 'list:0']);
const key = (draw: Draw): string => (draw.chance(20) ? TIMELESS : sharedKey(draw));
/**
 * The keys at which streams may be created. Other families must not encounter a stream with
 * consumers.
 */
const ownKey = (draw: Draw): string => `stream:${draw.below(4)}`;
const group = (draw: Draw): string =>
  draw.chance(95) ? `g${draw.below(2)}` : draw.pick(['', 'g\0\xff', 'g\r\n', '12']);
const consumer = (draw: Draw): string =>
  draw.chance(95) ? `c${draw.below(3)}` : draw.pick(['', '\xff', '7', 'consumer'.repeat(9)]);

function id(draw: Draw): string {
  if (draw.chance(5)) return draw.pick(draw.chance(85) ? ODD_IDS : EDGE_IDS.slice(0, 1));
  const ms = String(draw.below(12));
  return draw.chance(15) ? ms : `${ms}-${draw.below(6)}`;
}

const ids = (draw: Draw): string[] => draw.many(1, 8, () => id(draw));
const bound = (draw: Draw, whole: string): string =>
  draw.chance(50) ? whole : `${draw.chance(25) ? '(' : ''}${id(draw)}`;
const count = (draw: Draw): string[] => ['COUNT', draw.integer(-1, 8)];
const idleMin = (draw: Draw): string =>
  draw.pick(['0', '0', '0', '-99999', String(HOUR_MS), String(HOUR_MS), 'soon']);

function pairs(draw: Draw): string[] {
  if (draw.chance(60)) return ['job', draw.member(), 'n', draw.integer()];
  const value = (): string => (draw.chance(3) ? 'long'.repeat(draw.below(1200)) : draw.member());
  return draw.many(1, 3, () => [draw.member(), value()]).flat();
}

function trim(draw: Draw): string[] {
  const mark = draw.pick([[], ['='], ['~'], ['~']]);
  const isLength = draw.chance(55);
  const limit = draw.chance(mark[0] === '~' ? 40 : 4) ? ['LIMIT', draw.integer(-1, 9)] : [];
  const threshold = isLength ? draw.integer(-1, 60) : id(draw);
  return [draw.cased(isLength ? 'MAXLEN' : 'MINID'), ...mark, threshold, ...limit];
}

function add(draw: Draw): Argv {
  const options = [
    ...draw.options(8, ['NOMKSTREAM'], ['LIMIT', '0']),
    ...draw.many(0, 1, () => (draw.chance(20) ? trim(draw) : [])).flat(),
  ];
  const wanted = draw.chance(50) ? `${draw.below(12)}-*` : id(draw);
  return [
    'XADD',
    ownKey(draw),
    ...options,
    draw.chance(1) ? draw.pick(EDGE_IDS) : wanted,
    ...pairs(draw),
  ];
}

/** Builds a stream from scratch, with groups and with the IDs that other commands use. */
function fill(draw: Draw): Argv[] {
  const name = ownKey(draw);
  const most = draw.chance(4) ? 40 : 5;
  const times = Array.from({ length: draw.between(1, 11) }, (_none, ms) => `${ms}-*`);
  return [
    [draw.pick(['DEL', 'UNLINK']), name],
    ...times.flatMap((wanted) => draw.many(0, most, () => ['XADD', name, wanted, ...pairs(draw)])),
    ['XGROUP', 'CREATE', name, 'g0', '0', 'MKSTREAM'],
    ['XGROUP', 'CREATE', name, 'g1', draw.chance(50) ? '$' : id(draw)],
  ];
}

/** Generates IDs that differ at every byte, and `*` where the clock does not affect it. */
function spread(draw: Draw): Argv[] {
  const name = ownKey(draw);
  let ms = BigInt(FUTURE);
  const later = (): string => {
    ms += 256n ** BigInt(draw.below(7));
    return `${ms}-${256n ** BigInt(draw.below(8))}`;
  };
  return [
    ['DEL', name],
    ['XADD', name, FUTURE, 'f', 'v'],
    ...draw.many(1, 25, () => ['XADD', name, draw.chance(30) ? '*' : later(), ...pairs(draw)]),
    ['XINFO', 'STREAM', name],
  ];
}

function read(draw: Draw, block: readonly string[] = []): Argv {
  const isGroup = draw.chance(75);
  const keys = draw.many(1, draw.chance(80) ? 1 : 3, () => sharedKey(draw));
  const after = keys.map(() =>
    draw.chance(isGroup ? 70 : 10) ? draw.pick(isGroup ? ['>'] : ['$']) : id(draw),
  );
  const member = isGroup !== draw.chance(2) ? ['GROUP', group(draw), consumer(draw)] : [];
  const options = [...draw.options(65, count(draw)), ...draw.options(isGroup ? 15 : 2, ['NOACK'])];
  return [
    isGroup ? 'XREADGROUP' : 'XREAD',
    ...member,
    ...options,
    ...block,
    'STREAMS',
    ...keys,
    ...after,
  ];
}

function claim(draw: Draw): Argv {
  const options = draw.options(
    20,
    ['FORCE'],
    ['FORCE'],
    ['JUSTID'],
    ['IDLE', draw.pick([String(2 * HOUR_MS), '-99999', '9223372036854775807', 'x'])],
    ['TIME', draw.pick(['5000', '-1', '0', FUTURE, '1.5'])],
    ['RETRYCOUNT', draw.integer(-1, 300)],
    ['LASTID', id(draw)],
  );
  return [
    'XCLAIM',
    sharedKey(draw),
    group(draw),
    consumer(draw),
    idleMin(draw),
    ...ids(draw),
    ...options,
  ];
}

function autoclaim(draw: Draw): Argv {
  // Counts in the billions are omitted, because whether Redis can allocate memory for them depends
  // on the machine.
  const counts = ['1', '1', '2', '3', '50', '0', 'x', '576460752303423487', '576460752303423488'];
  const options = draw.options(50, ['COUNT', draw.pick(counts)], ['JUSTID']);
  return [
    'XAUTOCLAIM',
    sharedKey(draw),
    group(draw),
    consumer(draw),
    idleMin(draw),
    bound(draw, '-'),
    ...options,
  ];
}

function pending(draw: Draw): Argv {
  if (draw.chance(35)) return ['XPENDING', key(draw), group(draw)];
  const idle = draw.options(30, ['IDLE', idleMin(draw)]);
  const range = [bound(draw, '-'), bound(draw, '+'), draw.integer(-1, 12)];
  return [
    'XPENDING',
    key(draw),
    group(draw),
    ...idle,
    ...range,
    ...draw.many(0, 1, () => consumer(draw)),
  ];
}

function manage(draw: Draw): Argv {
  const place = draw.chance(25) ? '$' : id(draw);
  const entriesRead = ['ENTRIESREAD', draw.integer(-2, 30)];
  return draw.pick<() => Argv>([
    () => [
      'XGROUP',
      'CREATE',
      ownKey(draw),
      group(draw),
      place,
      ...draw.options(40, ['MKSTREAM'], entriesRead),
    ],
    () => ['XGROUP', 'SETID', key(draw), group(draw), place, ...draw.options(40, entriesRead)],
    () => ['XGROUP', draw.cased('CREATECONSUMER'), sharedKey(draw), group(draw), consumer(draw)],
    () => ['XGROUP', 'DELCONSUMER', key(draw), group(draw), consumer(draw)],
    () => (draw.chance(30) ? ['XGROUP', 'DESTROY', key(draw), group(draw)] : ['XGROUP', 'HELP']),
    () => [
      'XSETID',
      key(draw),
      id(draw),
      ...draw.options(40, ['ENTRIESADDED', draw.integer(-1, 60)], ['MAXDELETEDID', id(draw)]),
    ],
  ])();
}

function info(draw: Draw): Argv {
  return draw.pick<() => Argv>([
    () => ['XINFO', 'STREAM', key(draw)],
    () => ['XINFO', 'STREAM', key(draw), draw.cased('FULL'), ...draw.options(60, count(draw))],
    () => ['XINFO', 'GROUPS', key(draw)],
    () => ['XINFO', 'CONSUMERS', key(draw), group(draw)],
    () => (draw.chance(90) ? ['XLEN', key(draw)] : ['XINFO', 'HELP']),
  ])();
}

/** Generates generic key commands, such as DUMP and MEMORY USAGE, on a stream. */
function keyspace(draw: Draw): Argv {
  const [from, to] = [ownKey(draw), `stream:${draw.below(3)}`];
  return draw.pick<Argv>([
    ['DUMP', TIMELESS],
    ['DUMP', TIMELESS],
    ['MEMORY', 'USAGE', from, 'SAMPLES', draw.pick(['0', '1', '5'])],
    ['MEMORY', 'USAGE', from],
    ['TYPE', from],
    ['OBJECT', 'ENCODING', from],
    ['COPY', from, to, 'REPLACE'],
    ['RENAMENX', from, to],
    ['DEBUG', 'DIGEST-VALUE', from],
    ['PEXPIRE', from, String(HOUR_MS)],
    [draw.pick(['GET', 'LLEN', 'SCARD', 'ZCARD', 'HLEN', 'SORT', 'PFCOUNT', 'BITCOUNT']), from],
    ['CONFIG', 'SET', 'stream-node-max-entries', draw.pick(['100', '1', '3', '3', '7', '0'])],
    ['CONFIG', 'SET', 'stream-node-max-bytes', draw.pick(['4096', '4096', '90', '200', '0'])],
  ]);
}

type Maker = (draw: Draw) => Argv;

const MAKERS: readonly Maker[] = (
  [
    [4, add],
    [6, read],
    [3, claim],
    [2, autoclaim],
    [2, pending],
    [3, manage],
    [6, info],
    [3, keyspace],
    [1, (draw) => ['XTRIM', key(draw), ...trim(draw)]],
    [2, (draw) => ['XDEL', key(draw), ...ids(draw)]],
    [2, (draw) => ['XACK', key(draw), group(draw), ...ids(draw)]],
    [
      1,
      (draw) => [
        'XRANGE',
        key(draw),
        bound(draw, '-'),
        bound(draw, '+'),
        ...draw.options(50, count(draw)),
      ],
    ],
    [
      1,
      (draw) => [
        'XREVRANGE',
        key(draw),
        bound(draw, '+'),
        bound(draw, '-'),
        ...draw.options(50, count(draw)),
      ],
    ],
  ] satisfies [number, Maker][]
).flatMap(([weight, make]) => Array.from({ length: weight }, () => make));

/** A command called from a script, in either protocol. BLOCK is not allowed there. */
function scripted(draw: Draw): Argv {
  const waiting: Maker = () => read(draw, ['BLOCK', '0']);
  const argv = draw.pick([add, read, read, claim, autoclaim, waiting])(draw);
  const script = `redis.setresp(${draw.between(2, 3)}) return redis.pcall(unpack(ARGV))`;
  return ['EVAL', script, '0', ...argv];
}

function next(draw: Draw): readonly Argv[] {
  if (draw.chance(3)) return draw.chance(88) ? fill(draw) : spread(draw);
  // Commands do not block inside a transaction.
  if (draw.chance(2)) return [['MULTI'], read(draw, ['BLOCK', draw.integer(-1, 9)]), ['EXEC']];
  if (draw.chance(1)) return [['COMMAND', 'GETKEYS', ...read(draw), ...draw.options(30, ['x'])]];
  if (draw.chance(3)) return [scripted(draw)];
  const argv = draw.pick(MAKERS)(draw);
  if (draw.chance(96) || !argv[0]?.startsWith('X')) return [argv];
  return [
    draw.chance(50) ? [...argv, draw.pick(['FULL', 'LIMIT', 'IDLE', 'x'])] : argv.slice(0, -1),
  ];
}

function rule(argv: Argv): Rule | undefined {
  const [name, second] = argv;
  if (name === 'XINFO' && second === 'STREAM') return 'moments';
  const hasIdleTimes =
    name === 'XINFO' ? second === 'CONSUMERS' : name === 'XPENDING' && argv.length > 3;
  return hasIdleTimes ? 'near' : undefined;
}

export const streams: Family = { name: 'streams', next, rule };
