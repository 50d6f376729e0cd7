import { subjectOf } from '../../../analysis/resilience/restarts/subjectOf.ts';
import { useT, type T } from '../../../i18n/useT.ts';
import type { RestartResult } from '../../../protocol/RestartReport.ts';
import {
  describeRemedies,
  describeRestart,
  describeRestartCause,
  describeRestartEffect,
} from '../../../sentences/resilience/restartWords.ts';
import { giveTogether } from '../../../store/actions.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from '../Tried.module.css';
import { TriedNote, TriedTitle } from '../WhatIfColumn.tsx';

/** Lists the simulated restarts of a supervised deployment, each with its effect and its fix. */
export function Restarts({ results }: { readonly results: readonly RestartResult[] }) {
  const t = useT();
  return (
    <>
      <TriedTitle>{t('safety.restarts')}</TriedTitle>
      <TriedNote>{t('safety.restartsHow')}</TriedNote>
      <ul>
        {results.map((result) => (
          <li key={`${result.kind} ${result.nodes[0]}`} className={styles.row}>
            <strong>{describeRestart(result, nameOf, t)}</strong>
            <Button onClick={() => void giveTogether(result.inputs)}>{t('diagnosis.doIt')}</Button>
            <p data-bad={result.verdict === 'failed' || undefined}>
              {describeRestartEffect(result, nameOf, t)}
            </p>
            {result.cause !== null && (
              <p>
                {describeRestartCause(result.cause, nameOf(subjectOf(result)), t)}{' '}
                {fixOf(result, t)}
              </p>
            )}
          </li>
        ))}
      </ul>
    </>
  );
}

function fixOf({ fix }: RestartResult, t: T): string {
  const tested = `${describeRemedies(fix, t)} ${t('safety.restartFixTested')}`;
  return fix.length === 0 ? '' : t('safety.fix', { fix: tested });
}
