import type { StringKey, T } from '../../i18n/translate.ts';

const UNCOUNTED: Partial<Record<StringKey, StringKey>> = {
  'diagnosis.costs': 'diagnosis.losesWrites',
  'diagnosis.thenAtRisk': 'diagnosis.risksWrites',
};

/**
 * A translator for the findings beside Test's table. A finding comes from one run with another
 * history, so its number of lost writes would contradict the table's.
 */
export function withoutWriteCounts(t: T): T {
  return (key, params) => t(UNCOUNTED[key] ?? key, params);
}
