import { useStore } from 'zustand';
import type { Trial, ViolationSearch } from '../../../../analysis/experiments/searchViolation.ts';
import { STOPPED } from '../../../../analysis/experiments/Workers.ts';
import { useT, type T } from '../../../../i18n/useT.ts';
import { describeSequence } from '../../../../sentences/manyRuns/describeQuestion.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Fold } from '../../../../ui/Fold.tsx';
import { describeInputError } from '../../../shared/labels/describeInputError.ts';
import styles from '../Program.module.css';
import { breakingStore } from './tryToBreak.ts';

export function BreakButton({ start }: { readonly start: () => void }) {
  const t = useT();
  const pool = useStore(breakingStore, (state) => state.pool);
  return (
    <Button onClick={() => (pool ? pool.close() : start())}>
      {t(pool ? 'breaking.stop' : 'breaking.start')}
    </Button>
  );
}

export function BreakResult() {
  const t = useT();
  const { pool, search } = useStore(breakingStore);
  const { trials = [], planned = 0 } = search ?? {};
  const progress = search
    ? t('breaking.progress', { done: trials.length, planned })
    : t('breaking.first');
  if (pool === null && search === null) return null;
  return (
    <>
      <output className={styles.note} data-testid="break-result" aria-busy={pool !== null}>
        {pool === null && search ? describeResult(t, search) : progress}
      </output>
      {pool === null && search?.last === null && trials.length > 0 && (
        <Fold title={t('breaking.tried')}>
          <p className={styles.note}>{t('breaking.method', { seconds: search.faultS })}</p>
          <ol className={styles.note}>
            {trials.map((trial) => (
              <li key={JSON.stringify(trial.row)}>
                {t(trial.isConclusive ? 'breaking.checked' : 'breaking.open', {
                  faults: nameFaults(t, trial),
                  count: trial.metrics.checked,
                })}
              </li>
            ))}
          </ol>
        </Fold>
      )}
    </>
  );
}

function nameFaults(t: T, { row }: Trial): string {
  const faults = describeSequence(t, row) || t('breaking.noFault');
  const seconds = row[0]?.second ?? 0;
  return seconds === 0 ? faults : t('breaking.later', { faults, seconds });
}

function describeResult(t: T, { trials, last, failure, planned }: ViolationSearch): string {
  if (last?.metrics.verdict === 'broken')
    return t(last.row.length === 0 ? 'breaking.foundWithout' : 'breaking.found', {
      faults: nameFaults(t, last),
    });
  if (last !== null) return t('breaking.cannotCheck');
  if (failure?.code === STOPPED.code) return t('breaking.stopped');
  if (failure !== null) return describeInputError(failure);
  const open = trials.filter(({ isConclusive }) => !isConclusive).length;
  if (open === planned) return t('breaking.allOpen');
  const nothing = t('breaking.nothing', { planned });
  return open === 0 ? nothing : t('breaking.someOpen', { nothing, open });
}
