import type { ViolationSearch } from '../../../../../analysis/runs/breaking/searchViolation.ts';
import { findResendTrial, listUnapplied } from '../../../../../analysis/runs/breaking/findings.ts';
import { STOPPED } from '../../../../../analysis/runs/experiments/Workers.ts';
import { useT, type T } from '../../../shared/language/useT.ts';
import { describeUnapplied } from '../../../../../text/sentences/application/applicationWords.ts';
import {
  describeCoverage,
  describeFaults,
  describeResends,
  describeSearch,
  describeSearchProgress,
} from '../../../../../text/sentences/breaking/searchWords.ts';
import { Button } from '../../../../ui/Button.tsx';
import { describeInputError } from '../../../shared/labels/describeInputError.ts';
import styles from './Breaking.module.css';
import { breakingStore, openTrial } from './tryToBreak.ts';
import { useScopedStore, useWorkspace } from '../../../../store/session/context.ts';

export function BreakButton({ start }: { readonly start: () => void }) {
  const t = useT();
  const pool = useScopedStore(breakingStore, (state) => state.pool);
  return (
    <Button look="strong" onClick={() => (pool ? pool.close() : start())}>
      {t(pool ? 'breaking.stop' : 'breaking.start')}
    </Button>
  );
}

export function BreakResult() {
  const t = useT();
  const { pool, search } = useScopedStore(breakingStore);
  if (pool === null && search === null) return null;
  const [lead, text] =
    pool === null && search ? describeEnd(t, search) : ['', describeSearchProgress(t, search)];
  return (
    <div className={styles.result}>
      <output data-testid="break-result" aria-busy={pool !== null}>
        {lead && <strong>{lead}</strong>} {text}
      </output>{' '}
      {pool === null && search !== null && <FurtherResults search={search} />}
      {search !== null && search.trials.length > 0 && (
        <details>
          <summary>{t('breaking.tried')}</summary>
          <p>{describeCoverage(t, search).join(' ')}</p>
          <ol>
            {[...search.trials, ...(search.resends?.trials ?? [])].map((trial, at) => (
              <li key={`${at} ${trial.atUs}`}>
                {t(`breaking.outcome_${trial.outcome}`, {
                  faults: describeFaults(t, search.setup, trial),
                })}
              </li>
            ))}
          </ol>
        </details>
      )}
    </div>
  );
}

/** The result of resending commands, and the client's settings that had no effect. */
function FurtherResults({ search }: { readonly search: ViolationSearch }) {
  const workspace = useWorkspace();
  const t = useT();
  const [lead, text] = describeResends(t, search);
  const trial = findResendTrial(search);
  const notes = describeUnapplied(t, listUnapplied(search));
  if (text === '' && notes.length === 0) return null;
  return (
    <p data-testid="resend-result">
      {lead && <strong>{lead}</strong>} {[text, ...notes].join(' ')}{' '}
      {trial && (
        <Button onClick={() => void openTrial(workspace, search, trial)}>
          {t('breaking.openResend')}
        </Button>
      )}
    </p>
  );
}

function describeEnd(t: T, search: ViolationSearch): readonly [string, string] {
  const { failure, resends } = search;
  const done = search.trials.length + (resends?.trials.length ?? 0);
  const planned = search.planned + (resends?.planned ?? 0);
  const [lead, text] = describeSearch(t, search);
  if (failure === null) return [lead, text];
  const end =
    failure.code === STOPPED.code
      ? t('breaking.stopped', { done, planned })
      : describeInputError(failure);
  return [lead, lead === '' ? end : `${text} ${end}`];
}
