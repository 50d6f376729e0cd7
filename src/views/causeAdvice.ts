/**
 * Looks up the advice on how to fix or prevent a cause of failure. The advice table is loaded after
 * the first paint.
 */
import type { CauseId } from '../protocol/causes/causes.table.ts';
import {
  ENGLISH_CAUSES,
  type AdvisedCause,
  type ForeseeableCause,
} from '../i18n/causes/english.table.ts';
import type { CauseFacts, TranslateCause } from './describeCause.ts';

/**
 * Returns the fix for a cause, including any data that the fix may lose, or an empty string if the
 * only option is to wait.
 */
export function adviceFor(translate: TranslateCause, id: CauseId, facts: CauseFacts): string {
  return isAdvised(id) ? translate(`cause.advice_${id}`, { ...facts }) : '';
}

/** Returns advice on how to prevent a problem before any node has failed. */
export function preventionFor(translate: TranslateCause, id: CauseId, facts: CauseFacts): string {
  return isForeseeable(id)
    ? translate(`cause.beforehand_${id}`, { ...facts })
    : adviceFor(translate, id, facts);
}

function isForeseeable(id: CauseId): id is ForeseeableCause {
  return 'beforehand' in ENGLISH_CAUSES[id];
}

function isAdvised(id: CauseId): id is AdvisedCause {
  return 'advice' in ENGLISH_CAUSES[id];
}
