/**
 * Validates the metadata record of a saved run as it comes from IndexedDB.
 *
 * The run's file is stored separately and may be intact, so a run with damaged metadata stays in
 * the list. Each missing or mistyped field gets a default, and a damaged thumbnail is left out.
 */
import type { Miniature } from '../../protocol/Miniature.ts';
import type { SavedRun } from './SavedRun.ts';

type Check = (value: unknown) => boolean;

/** The latest time that a `Date` can hold. */
const DATE_MS_MAX = 8.64e15;

const isText = (value: unknown): value is string => typeof value === 'string';
const isNumber = (value: unknown): value is number => Number.isFinite(value);

function listOf(check: Check): Check {
  return (value) => Array.isArray(value) && Array.from(value).every(check);
}

function tupleOf(...checks: readonly Check[]): Check {
  return (value) => Array.isArray(value) && checks.every((check, at) => check(value[at]));
}

function recordOf(checks: Readonly<Record<string, Check>>): Check {
  return (value) => Object.entries(checks).every(([name, check]) => check(fieldsOf(value)[name]));
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? { ...value } : {};
}

const isMiniature = recordOf({
  lanes: listOf(
    recordOf({
      name: isText,
      spans: listOf(tupleOf(isNumber, isNumber, isText, isNumber)),
      arrivals: listOf(isNumber),
    }),
  ),
  servedFrom: (value) => value === null || isNumber(value),
  failing: listOf(tupleOf(isNumber, isNumber)),
  unsafe: (value) => value === undefined || listOf(tupleOf(isNumber, isNumber))(value),
  disturbed: listOf(tupleOf(isNumber, isNumber)),
  losses: listOf(isNumber),
  outcome: recordOf({
    lost: isNumber,
    atRisk: (value) => value === undefined || isNumber(value),
    letter: isText,
    outageUs: isNumber,
    isFailing: (value) => typeof value === 'boolean',
    promotions: isNumber,
    fullCopies: isNumber,
    slotsMoved: isNumber,
  }),
} satisfies Record<keyof Miniature, Check>);

/**
 * @param key the key under which the metadata is stored, which is also the key of the run's file
 */
export function readCard(key: string, stored: unknown): SavedRun {
  const { name, scenario, atUs, keptAtMs, miniature } = fieldsOf(stored);
  return {
    key,
    name: isText(name) ? name : '',
    scenario: isText(scenario) ? scenario : 'custom',
    atUs: isNumber(atUs) ? atUs : 0,
    keptAtMs: isNumber(keptAtMs) && keptAtMs > 0 && keptAtMs <= DATE_MS_MAX ? keptAtMs : 0,
    miniature: isMiniature(miniature) ? (miniature as Miniature) : null,
  };
}
