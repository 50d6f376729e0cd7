/** Numbers with units, as they are typed in settings, faults and command-line flags. */

/** Maps a lower-case unit name to its size in base units. */
export type Units = Readonly<Record<string, number>>;

function named(factor: number, names: string): Units {
  return Object.fromEntries(names.split(' ').map((name) => [name, factor]));
}

/** Time units, as multiples of one microsecond. */
export const TIME_UNITS: Units = {
  ...named(1, 'us µs μs microsecond microseconds 微秒'),
  ...named(1e3, 'ms msec msecs millis millisecond milliseconds 毫秒'),
  ...named(1e6, 's sec secs second seconds 秒'),
  ...named(6e7, 'm min mins minute minutes 分钟'),
  ...named(3.6e9, 'h hr hour hours 小时'),
  ...named(8.64e10, 'd day days 天'),
};

/** Size units, in bytes. As in redis.conf, `k` is 1000 bytes and `kb` is 1024. */
export const BYTE_UNITS: Units = {
  ...named(1, 'b byte bytes'),
  k: 1e3,
  m: 1e6,
  g: 1e9,
  ...named(2 ** 10, 'kb kib'),
  ...named(2 ** 20, 'mb mib'),
  ...named(2 ** 30, 'gb gib'),
};

export const PERCENT_UNITS: Units = named(1, '% percent');
export const COUNT_UNITS: Units = { k: 1e3, m: 1e6, million: 1e6, 万: 1e4 };

/** Bandwidth units, as multiples of 1 Mbit/s. */
export const BANDWIDTH_UNITS: Units = {
  ...named(1, 'mbit mbit/s mbps'),
  ...named(1e3, 'gbit gbit/s gbps'),
};

/** Regex fragments without capturing groups, for use in larger patterns. */
export const NUMBER = String.raw`(?:\d{1,3}(?:[,_]\d+)+|\d*\.\d+|\d+)`;
/** It lacks `d`, because a D after the time of a fault is the name of a node. */
export const TIME_UNIT = `(?:${Object.keys(TIME_UNITS)
  .filter((name) => name !== 'd')
  .toSorted((a, b) => b.length - a.length)
  .join('|')})`;

const GROUPED = /^[1-9]\d{0,2}(?:[,_ ']\d{3})+$/;
const QUANTITY = /^([+-]?)([\d.][\d.,_ ']*?) ?([^\d.,_ '].*)?$/;

/**
 * Reads a number with an optional unit.
 *
 * @param unit the unit of the result and of a bare number, in base units
 * @returns NaN if the text is not a quantity, or if its comma could be a decimal comma or a thousands separator
 */
export function parseQuantity(text: string, units: Units, unit = 1): number {
  const [, sign, digits = '', name] = QUANTITY.exec(text.toLowerCase()) ?? [];
  const factor = name === undefined ? unit : Object.hasOwn(units, name) ? units[name] : undefined;
  if (sign === undefined || factor === undefined) return NaN;
  const isGrouped = GROUPED.test(digits);
  // "1,500 s" means 1.5 s in German and 1500 s in English, so it is rejected as ambiguous. With a
  // small unit, as in "1,500 ms", a fraction is implausible, so the comma is read as a thousands
  // separator.
  const isLarge = units === TIME_UNITS ? factor > 1e3 : factor > unit;
  if (isGrouped && isLarge && digits.includes(',')) return NaN;
  const plain = isGrouped ? digits.replaceAll(/\D/g, '') : digits.replace(',', '.');
  return Number(`${sign}${plain}`) * (factor / unit);
}

/**
 * Like `parseQuantity`, for integers. "1.000" is rejected because it means one thousand in many
 * countries.
 */
export function parseInteger(text: string, units: Units, unit = 1): number {
  const value = parseQuantity(text, units, unit);
  const isUnscaled = value === Number.parseFloat(text);
  if (isUnscaled && /^[1-9]\d{0,2}\.\d{3}(?!\d)/.test(text)) return NaN;
  // Allow for floating-point error: 1.1 s converts to 1100.0000000000002 ms.
  return Math.abs(value - Math.round(value)) < 1e-6 ? Math.round(value) : NaN;
}

/** Parses a duration to integer microseconds. A number without a unit is a multiple of `unitUs`. */
export function parseDurationUs(text: string, unitUs: number): number {
  return Math.round(parseQuantity(text, TIME_UNITS, unitUs) * unitUs);
}
