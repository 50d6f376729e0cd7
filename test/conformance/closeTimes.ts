/**
 * Handles EXPIRE and PEXPIRE with GT or LT when the new time is very close to the key's current
 * expiry. The outcome then depends on the millisecond in which each server ran the command.
 */
import type { Argv, Looking, Plain } from './Family.ts';

/** The servers' clocks differ by less than this. */
const CLOSE_MS = 2_000;

/**
 * The TTL in ms to give the simulated key so that the command has the real server's outcome, or
 * null if no adjustment is needed.
 */
export function tieOfTimes(argv: Argv, reply: Plain, look: Looking): number | null {
  const [name = '', key = '', amount = '', ...options] = argv;
  if (!/^p?expire$/i.test(name) || typeof reply !== 'number') return null;
  const isAbout = (word: RegExp): boolean => options.some((option) => word.test(option));
  const leftMs = look.leftMs(key);
  if (leftMs === null || !isAbout(/^[gl]t(\0|$)/i)) return null;
  const wantedMs = Number(amount) * (/^p/i.test(name) ? 1 : 1000);
  if (!Number.isFinite(wantedMs) || Math.abs(wantedMs - leftMs) > CLOSE_MS) return null;
  if (reply === 0) return wantedMs;
  return isAbout(/^gt(\0|$)/i) ? wantedMs - 1 : wantedMs + 1;
}
