/**
 * Validates the metadata record of a saved run as it comes from IndexedDB.
 *
 * The run's file is stored separately and may be intact, so a run with damaged metadata stays in
 * the list. Each missing or mistyped field gets a default, and a damaged preview is left out.
 */
import type { RunPreview } from '../../../model/protocol/RunPreview.ts';
import type { SavedRun } from './SavedRun.ts';

type Check = (value: unknown) => boolean;

/** The latest time that a `Date` can hold. */
const DATE_MS_MAX = 8.64e15;

const isText = (value: unknown): value is string => typeof value === 'string';
const isNumber = (value: unknown): value is number => Number.isFinite(value);

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? { ...value } : {};
}

const PREVIEW_FIELDS: Readonly<Record<keyof RunPreview, Check>> = {
  lost: isNumber,
  atRisk: (value) => value === undefined || isNumber(value),
  letter: isText,
  outageUs: isNumber,
  isFailing: (value) => typeof value === 'boolean',
  promotions: isNumber,
  fullCopies: isNumber,
  slotsMoved: isNumber,
};

function isPreview(value: unknown): value is RunPreview {
  return Object.entries(PREVIEW_FIELDS).every(([name, check]) => check(fieldsOf(value)[name]));
}

/**
 * @param key the key under which the metadata is stored, which is also the key of the run's file
 */
export function readCard(key: string, stored: unknown): SavedRun {
  const { name, scenario, description, atUs, keptAtMs, miniature } = fieldsOf(stored);
  const { outcome, ...rest } = fieldsOf(miniature);
  return {
    key,
    name: isText(name) ? name : '',
    scenario: isText(scenario) ? scenario : 'custom',
    ...(isText(description) && { description }),
    atUs: isNumber(atUs) ? atUs : 0,
    keptAtMs: isNumber(keptAtMs) && keptAtMs > 0 && keptAtMs <= DATE_MS_MAX ? keptAtMs : 0,
    miniature: isPreview(outcome) ? { ...rest, outcome } : null,
  };
}
