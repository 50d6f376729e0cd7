import type { T } from '../../i18n/translate.ts';
import type { LoadRemedy } from '../../protocol/LoadRemedy.ts';

/** The tested consequence that a remedy's button states. It is empty if there is no result. */
export function describeLoadEffect({ kind, effect }: LoadRemedy, t: T): string {
  if (effect === null) return '';
  const { before = 0, after = 0, helps } = effect;
  const consequence = t(`loadRemedies.${effect.kind}`, { before, after });
  const usesReplicas = kind === 'readFromBoth' || kind === 'readFromReplicas';
  return usesReplicas && helps !== 'no'
    ? t('loadRemedies.mayBeStale', { consequence })
    : consequence;
}
