/** Generates calls to Lua library functions, mostly with valid arguments. */
import type { Draw } from '../Draw.ts';
import { drawNumber, drawTable, drawText, drawValue, literal } from './drawValues.ts';

const PATTERN_PIECES =
  '%a %d %s %w %p %u %L %x . a l o , = + * - ? + * ( ) () (%w+) (.-) ^ $ [a-f] [^%s] [%d,] []] [ % %b() %f[%w] %1 %z';
const STRUCT_PIECES = '< > ! !2 b B h H i I i3 I8 l L T f d s c2 c0 x';
const JSON_PIECES =
  '{ } [ ] , , : "a" "\\u00e9" "\\ud83d\\ude00" "\\n" "\\x" " 1 -0.5 1e3 0x10 01 true null inf - \t';
const JSON_TEXTS = [
  '{"a":[1,2,{"b":null}],"c":"x\\/y"}',
  '[1.5e3,true,"\\u0041"]',
  '{"k1":1,"k2":2,"k1":3}',
];

function joined(draw: Draw, pieces: string, most: number): string {
  return literal(draw.many(1, most, () => draw.pick(pieces.split(' '))).join(''));
}

function conversion(draw: Draw): string {
  const flags = draw.many(0, 2, () => draw.pick(['-', '+', ' ', '#', '0'])).join('');
  const width = draw.pick(['', '', '5', '12']) + draw.pick(['', '', '.0', '.3', '.10']);
  return literal(`<%${flags}${width}${draw.pick('diuxXoeEfgGsqc'.split(''))}>`);
}

/** The argument generator for each letter of a signature. */
const ARGUMENTS: Readonly<Record<string, (draw: Draw) => string>> = {
  n: drawNumber,
  i: (draw) => String(draw.between(-6, 14)),
  r: (draw) => String(draw.between(-3000, 3000) / 997),
  s: drawText,
  t: drawTable,
  v: drawValue,
  p: (draw) => joined(draw, PATTERN_PIECES, 4),
  f: conversion,
  k: (draw) => joined(draw, STRUCT_PIECES, 4),
  j: (draw) => (draw.chance(40) ? literal(draw.pick(JSON_TEXTS)) : joined(draw, JSON_PIECES, 6)),
  m: (draw) =>
    `cmsgpack.pack(${drawValue(draw)}, ${drawValue(draw)}):sub(1, ${draw.pick([-1, -1, -2])})`,
  g: (draw) =>
    draw.pick(['"<%0>"', '"%1%%"', '"%2"', '{a = 1, l = false}', 'string.upper', 'show']),
  o: (draw) =>
    draw.pick(['function(a, b) return a > b end', 'function(a, b) return a % 3 < b % 3 end']),
};

const CALLS = [
  'string.find:sp string.find:spi string.find:ssiv string.match:sp string.match:spi string.gsub:spg string.gsub:spgi',
  'string.format:fn string.format:fn string.format:fv string.sub:sii string.byte:sii string.rep:si string.char:ii',
  'string.upper:s string.lower:s string.reverse:s string.len:v tonumber:v tonumber:si type:v select:ivv unpack:tii',
  'table.concat:ts table.concat:tsii table.insert:tv table.insert:tiv table.remove:t table.remove:ti table.sort:t',
  'table.sort:to table.maxn:t table.getn:t table.foreach:tg table.foreachi:tg next:t rawget:tv rawequal:vv assert:vs',
  'math.floor:n math.ceil:n math.fmod:nn math.modf:n math.sqrt:n math.pow:nr math.exp:r math.log:n math.log10:n',
  'math.sin:r math.cos:r math.tan:r math.asin:r math.acos:r math.atan:n math.atan2:nn math.sinh:r math.cosh:r',
  'math.tanh:r math.frexp:n math.ldexp:ni math.max:nnn math.min:nn math.deg:n math.rad:n math.random:ii',
  'bit.band:nn bit.bor:nnn bit.bxor:nn bit.lshift:ni bit.rshift:ni bit.arshift:ni bit.rol:ni bit.ror:ni bit.tohex:ni',
  'bit.bswap:n bit.tobit:n struct.pack:knnn struct.pack:ksn struct.unpack:ks struct.size:k cjson.encode:v',
  'cjson.encode:t cjson.decode:j cjson.decode:j cmsgpack.pack:vv cmsgpack.unpack:m cmsgpack.unpack:s',
  'cmsgpack.unpack_one:mi cmsgpack.unpack_limit:mii redis.sha1hex:s redis.error_reply:s redis.status_reply:v',
].flatMap((line) => line.split(' '));

/**
 * Generates a script that returns the results of one library call, and the value of the call's
 * first argument afterwards.
 */
export function drawLibraryCall(draw: Draw): string {
  const [name, signature = ''] = draw.pick(CALLS).split(':');
  const args = signature.split('').map((letter) => {
    const odd = (): string => draw.pick(['nil', 'true', '{}', '"7"', '"x"']);
    return draw.chance(3) ? odd() : (ARGUMENTS[letter] as (draw: Draw) => string)(draw);
  });
  const rest = args.slice(1, draw.chance(3) ? -1 : undefined);
  // glibc does not round these functions to the nearest double, so compare only nine digits.
  if (/(sinh|cosh|tanh|log10)$/.test(name ?? ''))
    return `return string.format('%.9g', ${name}(${args[0]}))`;
  if (draw.chance(2))
    return `local t = {} for a, b in string.gmatch(${drawText(draw)}, ${ARGUMENTS['p']?.(draw)}) do t[#t + 1] = show(a, b) end return t`;
  return `math.randomseed(${draw.below(99)}) local first = ${args[0]}\nreturn {show(${name}(${['first', ...rest].join(', ')})), show(first)}`;
}
