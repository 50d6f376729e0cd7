/**
 * Formats times and durations the same way in every language, with digits, a decimal point and SI
 * units. `stepUs` is the finest resolution to show.
 */
import { groupDigits } from './groupDigits.ts';
import { HOUR_US, MINUTE_US, SECOND_US } from './timeUnits.ts';

/** Formats virtual time as `00:12.480`, with hours only when needed. */
export function formatClock(atUs: number, stepUs = 1_000): string {
  const digits = digitsOfSecond(stepUs);
  const scale = 10 ** digits;
  const units = Math.floor((Math.max(0, atUs) * scale) / SECOND_US + 1e-6);
  const whole = Math.floor(units / scale);
  const fraction = digits === 0 ? '' : `.${String(units % scale).padStart(digits, '0')}`;
  const clock = `${two(Math.floor(whole / 60) % 60)}:${two(whole % 60)}${fraction}`;
  return whole >= 3_600 ? `${Math.floor(whole / 3_600)}:${clock}` : clock;
}

/** Formats a signed time difference: `+1.237 s`, `−12 ms`, `+3 min 20 s`. */
export function formatDelta(deltaUs: number, stepUs = 1_000): string {
  const sign = deltaUs < 0 ? '−' : '+';
  const size = Math.abs(deltaUs);
  if (size === 0) return '0 s';
  if (size >= 100 * SECOND_US) return sign + longDuration(size);
  if (stepUs < 1_000 && size < 10_000) return `${sign}${size.toFixed(0)} µs`;
  return `${sign}${(size / SECOND_US).toFixed(digitsOfSecond(stepUs))} s`;
}

/** Formats a duration to three significant digits: `735 ms`, `1.24 s`, `12.5 s`, `85 µs`. */
export function formatDuration(us: number): string {
  const size = Math.abs(us);
  if (size < 999.5) return `${Math.round(us)} µs`;
  if (size < 10_000) return `${(us / 1_000).toFixed(1)} ms`;
  if (size < 999_500) return `${Math.round(us / 1_000)} ms`;
  if (size < 10 * SECOND_US) return `${(us / SECOND_US).toFixed(2)} s`;
  if (size < 100 * SECOND_US) return `${(us / SECOND_US).toFixed(1)} s`;
  return longDuration(us);
}

/** Formats a lag or a setting without trailing zeros: `0 ms`, `< 1 ms`, `200 ms`, `2.5 s`. */
export function formatShortTime(us: number): string {
  if (us < 1_000) return us === 0 ? '0 ms' : '< 1 ms';
  return formatDuration(us).replace(/\.0+(?= )|(?<=\.\d)0(?= )/, '');
}

/** Formats a chosen length of time in the largest unit that divides it: `90 s`, `10 min`, `24 h`. */
export function formatSpan(us: number): string {
  if (us > 0 && us % HOUR_US === 0) return `${us / HOUR_US} h`;
  return us > 0 && us % MINUTE_US === 0 ? `${us / MINUTE_US} min` : `${us / SECOND_US} s`;
}

/** Formats the time until an event,rounded up to whole seconds: `10 s`, `2 min 40 s`. */
export function formatCountdown(us: number): string {
  const seconds = Math.max(1, Math.ceil(us / SECOND_US));
  return seconds < 100 ? `${seconds} s` : longDuration(seconds * SECOND_US);
}

/** Formats a duration in milliseconds with digit grouping, for tables and bars: `3 838 ms`. */
export function formatMs(us: number): string {
  if (Math.abs(us) < 1_000) return `${(us / 1_000).toFixed(us === 0 ? 0 : 2)} ms`;
  if (Math.abs(us) < 10_000) return `${(us / 1_000).toFixed(1)} ms`;
  return `${groupDigits(Math.round(us / 1_000))} ms`;
}

/**
 * Formats a range of durations, in ms unless it is long: `500–999 ms`, `15–22.5 s`, `≤ 4000 ms`.
 */
export function formatRange(minUs: number, maxUs: number): string {
  const isLong = maxUs >= 10 * SECOND_US;
  const text = (us: number): string =>
    isLong ? String(Number((us / SECOND_US).toFixed(1))) : groupDigits(us / 1_000);
  const unit = isLong ? 's' : 'ms';
  return minUs === 0 ? `≤ ${text(maxUs)} ${unit}` : `${text(minUs)}–${text(maxUs)} ${unit}`;
}

function longDuration(us: number): string {
  const seconds = Math.round(us / SECOND_US);
  if (seconds < 3_600) return `${Math.floor(seconds / 60)} min ${seconds % 60} s`;
  return `${Math.floor(seconds / 3_600)} h ${Math.floor(seconds / 60) % 60} min`;
}

function digitsOfSecond(stepUs: number): number {
  if (stepUs >= SECOND_US) return 0;
  const digits = [100_000, 10_000, 1_000, 100, 10].findIndex(
    (unitUs) => stepUs >= unitUs * 0.999_999,
  );
  return digits < 0 ? 6 : digits + 1;
}

function two(value: number): string {
  return String(value).padStart(2, '0');
}
