/** The headline's actions and notes while the workload causes a problem. */
import { useT } from '../../i18n/useT.ts';
import { describeLoadEffect } from '../../sentences/loadRemedies/describeLoadEffect.ts';
import {
  applyLoadRemedy,
  useLoadRemedies,
  useLoadTests,
} from '../../store/headline/loadRemedies.ts';
import { useOffersAdding } from '../../store/offersOperations.ts';
import { useRun } from '../../store/run.ts';
import { Action } from './Action.ts';

export function LoadRemedies() {
  const t = useT();
  useLoadTests();
  const remedies = useLoadRemedies();
  const canAdd = useOffersAdding();
  if (remedies === 'testing') return null;
  return remedies
    .filter(({ kind }) => canAdd || kind !== 'addShard')
    .map((remedy, at) => {
      const { kind, effect } = remedy;
      // Eviction deletes data, so it is offered but not recommended.
      const isRecommended =
        at === 0 && effect !== null && effect.helps !== 'no' && kind !== 'evict';
      return (
        <Action
          key={kind}
          label={t(`loadRemedies.${kind}`)}
          rank="control"
          look={isRecommended ? 'strong' : 'plain'}
          consequence={describeLoadEffect(remedy, t)}
          onSelect={() => applyLoadRemedy(remedy)}
        />
      );
    });
}

export function LoadNotes() {
  const t = useT();
  const remedies = useLoadRemedies();
  const isSmall = useRun(({ summary }) => summary?.load.serverSize === 'small');
  const hasTopology =
    remedies !== 'testing' &&
    remedies.some(({ inputs, effect }) => inputs.length === 0 && effect !== null);
  return (
    <>
      {isSmall && <span>{t('loadRemedies.scaleModel')}</span>}
      {remedies === 'testing' && <span>{t('loadRemedies.testing')}</span>}
      {hasTopology && <span>{t('loadRemedies.testedTopology')}</span>}
    </>
  );
}
