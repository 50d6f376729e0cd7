/**
 * Generates Lua values as source text. Tables and functions are never used as keys or printed,
 * because their addresses are random.
 */
import type { Draw } from '../Draw.ts';

const NUMBERS =
  '0.5 -2.75 0.1 1e15 1e100 2^31 2^53 -2^63 123456789012 1e-7 255 65536 -129 2.5 0x1F 1/3 1e14';

export function drawNumber(draw: Draw): string {
  if (draw.chance(65)) return `(${draw.between(-4, 12)})`;
  return `(${draw.chance(50) ? draw.between(-1e6, 1e6) / 997 : draw.pick(NUMBERS.split(' '))})`;
}

const TEXTS = ['hello world', 'a,b,,c', 'key=1 b=22', '(a(b)c)', ' 0x1F ', '1e2', '%d', 'THE end.'];

/** Formats arbitrary bytes as a Lua string literal. */
export function literal(text: string): string {
  const escape = (byte: string): string => `\\${String(byte.charCodeAt(0)).padStart(3, '0')}`;
  return `"${text.replace(/[^ !#-[\]-~]/g, escape)}"`;
}

export function drawText(draw: Draw): string {
  return literal(draw.chance(50) ? draw.pick(TEXTS) : draw.text());
}

export function drawTable(draw: Draw, depth = 2): string {
  const field = (): string =>
    draw.pick([
      () => drawValue(draw, depth - 1),
      () => drawValue(draw, depth - 1),
      () => `${draw.pick(['a', 'b', 'name', 'x1', 'count', 'id'])} = ${drawValue(draw, depth - 1)}`,
      () => `[${draw.chance(50) ? drawNumber(draw) : drawText(draw)}] = ${drawValue(draw, 0)}`,
    ])();
  if (draw.chance(40)) return `{${draw.many(0, 20, () => drawNumber(draw)).join(', ')}}`;
  return `{${draw.many(0, 7, field).join(', ')}}`;
}

export function drawValue(draw: Draw, depth = 2): string {
  if (depth > 0 && draw.chance(25)) return drawTable(draw, depth);
  if (draw.chance(15)) return draw.pick(['nil', 'true', 'false']);
  return draw.chance(50) ? drawNumber(draw) : drawText(draw);
}

/**
 * Lua source that defines `show(...)`, which formats any values as one string. Tables are shown
 * with their length and in `pairs` order.
 */
export const SHOW = `local function show(...)
  local out = {}
  for i = 1, select('#', ...) do
    local v = select(i, ...)
    if type(v) == 'table' then
      local parts = {'#' .. #v}
      for k, item in pairs(v) do parts[#parts + 1] = show(k) .. '=' .. show(item) end
      out[i] = '{' .. table.concat(parts, ' ') .. '}'
    elseif type(v) == 'number' then out[i] = v ~= v and 'nan' or tostring(v)
    elseif type(v) == 'function' or type(v) == 'thread' then out[i] = type(v)
    else out[i] = type(v):sub(1, 1) .. tostring(v) end
  end
  return table.concat(out, ',')
end
`;
