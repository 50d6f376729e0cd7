/**
 * Generates small terminating Lua programs that cover statements, operators, metatables, errors and
 * coroutines.
 */
import type { Draw } from '../Draw.ts';
import { drawNumber, drawTable, drawText, drawValue } from './drawValues.ts';

const OPERATORS = '+ - * / % + - * .. == ~= < <= > >= and or and or'.split(' ');

const PRELUDE = `local log = {}
local function note(...) log[#log + 1] = show(...) return ... end
local meta = {}
for _, event in ipairs{'add', 'sub', 'mod', 'concat', 'unm', 'lt', 'eq', 'call', 'index', 'newindex'} do
  meta['__' .. event] = function(x, y) note(event, type(x), type(y)) return #log % 3 end
end
local o, p = setmetatable({}, meta), setmetatable({}, meta)
`;

function variable(draw: Draw): string {
  return draw.pick(['a', 'b', 'c', 'a', 'b', 'c', 't[1]', 't.x', 't[a]', 't[#t + 1]', 'o.k']);
}

function expression(draw: Draw, depth: number): string {
  if (depth === 0 || draw.chance(25)) return draw.chance(55) ? variable(draw) : drawNumber(draw);
  const inner = (): string => expression(draw, depth - 1);
  const binary = (): string => `${inner()} ${draw.pick(OPERATORS)} ${inner()}`;
  return draw.pick([
    binary,
    binary,
    binary,
    () => `(${binary()})`,
    () => `${draw.pick(['not ', '- ', '#t + '])}${inner()}`,
    () => `note(${draw.many(0, 3, inner).join(', ')})`,
    () => `#{${draw.many(0, 3, inner).join(', ')}}`,
    () => `(function(x, ...) return select('#', ...), x end)(${draw.many(0, 3, inner).join(', ')})`,
    () => `(${draw.pick(['o', 'p', '2'])} ${draw.pick(['+', '%', '..', '<', '<=', '==', '*'])} p)`,
    () => draw.pick([`o(${inner()})`, '-o', drawText(draw), 'nil']),
  ])();
}

function statement(draw: Draw, depth: number): string {
  const value = (): string => expression(draw, 2);
  const values = (): string => draw.many(1, 3, value).join(', ');
  const body = (): string => block(draw, depth - 1);
  const simple = [
    () => `${variable(draw)} = ${value()}`,
    () => `${variable(draw)}, ${variable(draw)} = ${values()}`,
    () => `local ${draw.pick(['a', 'b', 'c, a'])} = ${values()}`,
    () => `note(${values()})`,
    () =>
      `for i = 1, ${draw.below(20)} do t[${draw.pick(['i', 'i * 2', "'k' .. i", '21 - i'])}] = ${draw.pick(['i', 'i', 'nil'])} end`,
  ];
  if (depth === 0 || draw.chance(50)) return draw.pick(simple)();
  return draw.pick([
    () => `if ${value()} then\n${body()}\nelseif ${value()} then\n${body()}\nelse\n${body()}\nend`,
    () =>
      `for a = ${draw.between(-2, 3)}, ${draw.between(-2, 3)}, ${draw.pick([1, -1, 1.5])} do\n${body()}\nend`,
    () =>
      `for a, b in pairs(${drawTable(draw, 1)}) do\n${body()}\nif ${value()} then break end end`,
    () => `do local n = 0 repeat n = n + 1 local done = n > 2\n${body()}\nuntil done end`,
    () =>
      `do local fs = {} for i = 1, 2 do fs[i] = function() i = i + 1 return i end end note(fs[1](), fs[1](), fs[2]()) end`,
    () => `note(pcall(function(...)\n${body()}\nreturn ${values()} end, ${drawValue(draw, 0)}))`,
    () =>
      `note(pcall(function(...)\n${body()}\nerror(${draw.pick(["'e'", "'e', 2", '{1}', 'arg.n'])}) end))`,
    () => `note(xpcall(function()\n${body()}\nend, note))`,
    () => `do local co = coroutine.create(function(c)\n${body()}\nnote(coroutine.yield(c, a))\n${body()}\nend)
for i = 1, 3 do note(coroutine.resume(co, i)) note(coroutine.status(co)) end end`,
  ])();
}

function block(draw: Draw, depth: number): string {
  return draw.many(1, 3, () => statement(draw, depth)).join(';\n');
}

export function drawProgram(draw: Draw): string {
  const guarded = draw.many(1, 4, () => `note(pcall(function()\n${block(draw, 2)}\nend))`);
  const body = draw.chance(50) ? guarded.join('\n') : block(draw, 2);
  return `${PRELUDE}local a, b, c, t = 1, 2, 3, ${drawTable(draw, 1)}\n${body}\nreturn {log, show(a, b, c, t)}`;
}

const STRAY = [
  'end',
  '(',
  ')',
  '"',
  '[[',
  '=',
  ',',
  '...',
  '1x',
  '\n(',
  'local',
  '--[==[',
  '[=',
  '\\',
  '}',
  '\x01',
];

/**
 * Generates a Lua program with text removed or inserted, to test syntax errors. It is only
 * compiled.
 */
export function drawBrokenProgram(draw: Draw): string {
  const text = block(draw, 2);
  const at = draw.below(text.length);
  return (
    text.slice(0, at) + (draw.chance(60) ? draw.pick(STRAY) : '') + text.slice(at + draw.below(6))
  );
}
