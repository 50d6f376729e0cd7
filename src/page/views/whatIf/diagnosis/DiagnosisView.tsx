import { formatClock } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Cause } from '../../../../model/protocol/Diagnosis.ts';
import {
  describeDiagnosis,
  describeFactor,
} from '../../../../text/sentences/diagnosis/diagnosisWords.ts';
import { WhatIfColumn, TriedNote, TriedTitle } from '../WhatIfColumn.tsx';
import { TimeoutComparison } from './TimeoutComparison.tsx';
import { ClientFixes } from './ClientFixes.tsx';
import styles from './DiagnosisView.module.css';
import { Remedies } from './Remedies.tsx';
import { SearchProgress } from './SearchProgress.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';

/**
 * Shows the problem that clients have, its root cause, and the remedies that were tried in what-if
 * simulations.
 */
export function DiagnosisView() {
  const session = useSession();
  const t = useT();
  const diagnosis = useRun((run) => run.diagnosis);
  if (diagnosis === null || diagnosis.symptom === null) return null;
  const { symptom, cause, asked } = diagnosis;
  const [named] = cause?.named ?? [];
  return (
    <WhatIfColumn
      title={t('diagnosis.tab')}
      sentence={describeDiagnosis(diagnosis, namesOf(session), t)}
    >
      {symptom.kind === 'unserved' && (
        <TriedNote>
          {symptom.answer === ''
            ? t('diagnosis.silence')
            : t('diagnosis.answer', { answer: symptom.answer })}
        </TriedNote>
      )}
      {named?.kind === 'shortTimeout' && <TimeoutComparison {...named} />}
      {cause !== null && <Chain cause={cause} />}
      {!diagnosis.isComplete && <SearchProgress diagnosis={diagnosis} />}
      {named?.kind === 'program' ? (
        <ClientFixes {...named} asked={asked} />
      ) : (
        <Remedies diagnosis={diagnosis} />
      )}
    </WhatIfColumn>
  );
}

/**
 * Lists the contributing factors if there are several. A single factor is already explained in the
 * summary sentence.
 */
function Chain({ cause }: { readonly cause: Cause }) {
  const session = useSession();
  const t = useT();
  if (cause.chain.length < 2) return null;
  return (
    <>
      <TriedTitle>{t('diagnosis.chain')}</TriedTitle>
      <ol className={styles.chain}>
        {cause.chain.map((element) => (
          <li key={JSON.stringify(element)}>
            <time>{'atUs' in element ? formatClock(element.atUs) : ''}</time>
            {describeFactor(element, namesOf(session), t)}
          </li>
        ))}
      </ol>
    </>
  );
}
