/**
 * The fault lines whose targets or times an experiment draws from each run's seed: `kill any node`
 * and `fail machines every 6 h for 10 min`.
 */
import { SECOND_US } from '../../base/timeUnits.ts';
import { InputError, shortened } from '../InputError.ts';
import { normalizeTyped } from '../typedText.ts';
import type { NodeDirectory } from './NodeDirectory.ts';
import { durationUs, withoutComment } from './parseFault.ts';

/** Power cuts that recur at independent random times. */
export interface RecurringFailures {
  readonly of: 'machines' | 'sites';
  /** The mean time for which a machine or site runs until its next failure. */
  readonly everyUs: number;
  /** The time from a failure to its repair. */
  readonly forUs: number;
}

const RECURRING_START = /^fail (?:the |all )?(machines|sites)\b/i;
const RECURRING_TIMES = /^,? every (.+?),? for (.+?)[.;]?$/i;
/** One fault with an optional duration. In a longer line, the other steps could name the same node. */
const ANY_NODE = /^([a-z -]+) (?:any|a random) node((?: for [^,;]+?)?)[.;]?$/i;

export function isRecurringLine(text: string): boolean {
  return RECURRING_START.test(normalizeTyped(text));
}

/** @returns null if the text is another fault @throws InputError */
export function readRecurring(text: string, directory: NodeDirectory): RecurringFailures | null {
  const typed = withoutComment(normalizeTyped(text)).trim();
  const [start, word = ''] = RECURRING_START.exec(typed) ?? [];
  if (start === undefined) return null;
  const line = shortened(typed);
  const [, every, length] = RECURRING_TIMES.exec(typed.slice(start.length)) ?? [];
  const [everyUs = 0, forUs = 0] = every && length ? [every, length].map(durationUs) : [];
  if (Math.min(everyUs, forUs) < SECOND_US) {
    const message = `"${line}" needs two times of at least 1 s, as in "fail machines every 6 h for 10 min".`;
    throw new InputError('badRecurring', message, { line });
  }
  const of = word.toLowerCase() === 'sites' ? 'sites' : 'machines';
  if (of === 'sites' && directory.sites.length < 2) {
    const message = `"${line}" needs a deployment with several sites. Add a setting such as "sites 3".`;
    throw new InputError('recurringWithoutSites', message, { line });
  }
  return { of, everyUs, forUs };
}

/** Puts the first node in the place of `any node`, or returns null if the text is another fault. */
export function withFirstNode(text: string, { nodes }: NodeDirectory): string | null {
  const [, fault, length] = ANY_NODE.exec(withoutComment(normalizeTyped(text)).trim()) ?? [];
  return fault === undefined ? null : `${fault} ${nodes[0]?.name}${length}`;
}
