/** Completes a clause as a sentence. */
import type { WritesAtRisk } from '../../../analysis/runs/headline/Statement.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import type { T } from '../../i18n/translate.ts';
import type { Cast } from './Cast.ts';
import { formatNames, NAMES_MAX } from './formatNames.ts';

export function withReason(clause: string, reason: string | null, t: T): string {
  return t(reason === null ? 'headline.sentence' : 'headline.because', { clause, reason });
}

export function withWritesAtRisk(clause: string, risk: WritesAtRisk, cast: Cast, t: T): string {
  const { atRisk: count } = risk;
  if (count === 0) return withReason(clause, null, t);
  const shards = risk.shards && nameShards(risk.shards, cast, t);
  const key = shards === undefined ? 'headline.andAtRisk' : 'headline.andAtRiskIn';
  return t(key, { clause, count, many: formatInteger(count), shards });
}

/** @param shards is empty if they are not known */
export function nameShards(shards: readonly number[], { letterOf }: Cast, t: T): string {
  const count = shards.length;
  if (count > NAMES_MAX) return t('headline.manyShards', { count });
  return t('headline.namedShards', { count, letters: formatNames(shards, letterOf, t) });
}
