/**
 * Generates EVAL, EVALSHA, SCRIPT, FUNCTION and FCALL, covering the Lua language, its libraries,
 * and commands called from scripts.
 */
import { createHash } from 'node:crypto';
import type { Draw } from '../Draw.ts';
import type { Argv, Family } from '../Family.ts';
import { drawLibraryCall } from '../lua/drawLibraryCall.ts';
import { drawBrokenProgram, drawProgram } from '../lua/drawProgram.ts';
import { drawValue, SHOW } from '../lua/drawValues.ts';

const FLAGS = ['no-writes', 'allow-oom', 'allow-stale', 'no-cluster', 'allow-cross-slot-keys'];

/** Generates a command whose reply is deterministic. */
function command(draw: Draw): Argv {
  const [text, list, hash, zset] = [
    draw.key('string'),
    draw.key('list'),
    draw.key('hash'),
    draw.key('zset'),
  ];
  return draw.pick<Argv>([
    ['SET', text, draw.text()],
    ['GET', text],
    ['INCRBY', text, draw.integer()],
    ['MGET', text, draw.key('string')],
    ['DEL', draw.anyKey()],
    ['RPUSH', list, draw.text()],
    ['LPOP', list, '2'],
    ['BLMPOP', '0', '1', list, 'LEFT'],
    ['HSET', hash, 'f', draw.text()],
    ['HMGET', hash, 'f', 'none'],
    ['ZADD', zset, String(draw.between(-9, 9) / 4), draw.member()],
    ['ZRANGE', zset, '0', '2', 'WITHSCORES'],
    ['ZSCORE', zset, draw.member()],
    ['SORT', draw.key('set'), 'BY', 'nosort'],
    ['PUBLISH', 'scripts', 'x'],
    ['XREAD', 'BLOCK', '0', 'STREAMS', 'none', '$'],
    ['SELECT', draw.pick(['0', '1', '99'])],
    [draw.pick(['PING', 'MULTI', 'GET', 'NONE', 'CONFIG'])],
  ]);
}

/** Generates a script body that calls a few commands and reads their arguments from `args`. */
function sending(draw: Draw): { body: string; args: string[] } {
  const args: string[] = [];
  const calls = draw.many(1, 3, () => {
    const first = args.length + 1;
    const last = args.push(...command(draw));
    const target = draw.chance(8) ? `redis.set_repl(${draw.below(4)})\n` : '';
    return `${target}out[#out + 1] = redis.${draw.pick(['call', 'pcall'])}(unpack(args, ${first}, ${last}))`;
  });
  const resp = draw.chance(30) ? 'redis.setresp(3)\n' : '';
  const result = draw.pick(['out', 'out[1]', 'show(out)']);
  return { body: `${SHOW}${resp}local out = {}\n${calls.join('\n')}\nreturn ${result}`, args };
}

function keysAnd(draw: Draw, args: readonly string[]): string[] {
  if (draw.chance(3)) return [draw.pick(['-1', '99', 'x'])];
  const keys = draw.many(0, draw.chance(10) ? 2 : 1, () => draw.anyKey());
  return [String(keys.length), ...keys, ...args];
}

function flags(draw: Draw): string[] {
  return [...FLAGS.filter(() => draw.chance(20)), ...(draw.chance(3) ? ['none'] : [])];
}

function withCommands(draw: Draw): Argv[] {
  const { body, args } = sending(draw);
  const shebang = draw.chance(35) ? `#!lua flags=${flags(draw).join()}\n` : '';
  const script = `${shebang}local args = ARGV\n${body}`;
  const ending = draw.pick(['', '', '_RO']);
  const words = keysAnd(draw, args);
  if (draw.chance(10))
    return [['MULTI'], [`EVAL${ending}`, script, ...words], ['INCR', draw.key('string')], ['EXEC']];
  if (draw.chance(60)) return [[`EVAL${ending}`, script, ...words]];
  const sha = draw.cased(createHash('sha1').update(script, 'latin1').digest('hex'));
  return [
    draw.chance(85)
      ? ['SCRIPT', 'LOAD', script]
      : ['SCRIPT', 'FLUSH', ...draw.options(30, ['SYNC'], ['ASYNC'])],
    ['SCRIPT', 'EXISTS', sha, 'none'],
    [`EVALSHA${ending}`, sha, ...words],
  ];
}

const LIBRARY_MISTAKES = [
  'return 1',
  '#!lua\n',
  '#!js name=l\n',
  '#!lua name=a-b\n',
  '#!lua name=l name=m\n',
  '#!lua name=l\nlocal x',
  '#!lua name=l\nx = = 1',
  "#!lua name=l\nredis.call('ping')",
  "#!lua name=l\nerror('no')",
  "#!lua name=l\nredis.register_function('f')",
  "#!lua name=l\nredis.register_function('f', 1)",
  "#!lua name=l\nredis.register_function{function_name = 'f', other = 1}",
  "#!lua name=l\nfor i = 1, 2 do redis.register_function('f', function() end) end",
];

/**
 * Each library has one function, which counts its calls. Several functions would be listed in
 * random order.
 */
function withFunctions(draw: Draw): Argv[] {
  const [library, name] = [`lib${draw.below(3)}`, `f${draw.below(4)}`];
  const { body, args } = sending(draw);
  const code = `#!lua name=${library}
local calls = 0
local function run(keys, args)\n${body}\nend
redis.register_function{function_name = '${name}', flags = {${flags(draw)
    .map((flag) => `'${flag}'`)
    .join()}},
  ${draw.pick(['', "description = 'd',"])}
  callback = function(keys, args) calls = calls + 1 return {calls, #keys, run(keys, args)} end}`;
  const call = (): Argv => [
    draw.pick(['FCALL', 'FCALL', 'FCALL_RO']),
    draw.cased(name),
    ...keysAnd(draw, args),
  ];
  return draw.pick<Argv[]>([
    [['FUNCTION', 'LOAD', 'REPLACE', code], call(), call()],
    [['FUNCTION', 'LOAD', ...draw.options(10, ['NONE']), code], call()],
    [['FUNCTION', 'LOAD', draw.pick(LIBRARY_MISTAKES)]],
    [['FUNCTION', 'LIST', 'LIBRARYNAME', draw.cased(library), ...draw.options(40, ['WITHCODE'])]],
    [
      ['FUNCTION', 'DELETE', library],
      ['FUNCTION', draw.pick(['STATS', 'KILL', 'HELP'])],
    ],
    [
      ['FUNCTION', 'FLUSH', ...draw.options(10, ['SYNC'])],
      ['FUNCTION', 'LOAD', code],
      ['FUNCTION', 'DUMP'],
    ],
    [
      [
        'FUNCTION',
        'RESTORE',
        draw.pick([ONE_LIBRARY, ONE_LIBRARY, 'none']),
        ...draw.options(30, ['FLUSH'], ['REPLACE']),
      ],
    ],
    [['SCRIPT', ...draw.pick([['KILL'], ['HELP'], ['DEBUG', 'NO'], ['DEBUG', 'x']])]],
  ]);
}

/** FUNCTION DUMP of a real server. */
const ONE_LIBRARY = Buffer.from(
  'f5404623216c7561206e616d653d6c6962300a72656469732e72656769737465725f66756e6374696f6e28276630272c2066756e6374696f6e28292072657475726e203120656e64290a004df90bf637c6b346',
  'hex',
).toString('latin1');

const REPLY_FIELDS = ['ok', 'err', 'double', 'big_number', 'map', 'set'];

function withoutCommands(draw: Draw): Argv {
  return draw.pick<() => Argv>([
    () => ['EVAL', SHOW + drawLibraryCall(draw), '0'],
    () => ['EVAL', SHOW + drawLibraryCall(draw), '0'],
    () => ['EVAL', SHOW + drawLibraryCall(draw), '0'],
    () => ['EVAL', SHOW + drawProgram(draw), '0'],
    () => ['EVAL', SHOW + drawProgram(draw), '0'],
    () => ['SCRIPT', 'LOAD', drawBrokenProgram(draw)],
    () => [
      'EVAL',
      `return {${drawValue(draw)}, {${draw.pick(REPLY_FIELDS)} = ${drawValue(draw)}}}`,
      '0',
    ],
  ])();
}

export const scripts: Family = {
  name: 'scripts',
  // The real server receives each batch as a pipeline, and it rejects SCRIPT DEBUG in a pipeline.
  rule: ([name, word]) => (name === 'SCRIPT' && word === 'DEBUG' ? 'any' : undefined),
  next: (draw) => {
    if (draw.chance(60)) return [withoutCommands(draw)];
    return draw.chance(60) ? withCommands(draw) : withFunctions(draw);
  },
};
