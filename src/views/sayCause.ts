/** Tells what to do about a reason. The table that tells where anything can be done comes after the first picture. */
import type { CauseId } from '../protocol/causes/causes.table.ts';
import {
  ENGLISH_CAUSES,
  type AdvisedCause,
  type ForeseeableCause,
} from '../i18n/causes/english.table.ts';
import type { CauseFacts, SayKey } from './sayWhy.ts';

/** The advice against it, with what that may cost; empty where only time helps. */
export function sayAdvice(say: SayKey, id: CauseId, facts: CauseFacts): string {
  return isAdvised(id) ? say(`cause.advice_${id}`, { ...facts }) : '';
}

/** The cure before anything has failed. */
export function sayBeforehand(say: SayKey, id: CauseId, facts: CauseFacts): string {
  return isForeseeable(id)
    ? say(`cause.beforehand_${id}`, { ...facts })
    : sayAdvice(say, id, facts);
}

function isForeseeable(id: CauseId): id is ForeseeableCause {
  return 'beforehand' in ENGLISH_CAUSES[id];
}

function isAdvised(id: CauseId): id is AdvisedCause {
  return 'advice' in ENGLISH_CAUSES[id];
}
