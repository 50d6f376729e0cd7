import { formatClock } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Diagnosis } from '../../../../model/protocol/Diagnosis.ts';
import { ENDED, ProcessState } from '../../../../model/protocol/Frame.ts';
import { useNodeFacts } from '../../../store/nodeFacts.ts';
import { describeNodes } from '../../../../text/sentences/diagnosis/diagnosisWords.ts';
import { TriedNote, TriedTitle } from '../WhatIfColumn.tsx';
import { isRemoved } from '../../../../model/protocol/deployment.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';

/**
 * Shows the partial findings and the progress of the diagnosis while its what-if simulations are
 * running.
 */
export function SearchProgress({ diagnosis }: { readonly diagnosis: Diagnosis }) {
  const session = useSession();
  const t = useT();
  const facts = useNodeFacts();
  const cards = useRun((run) => run.summary?.nodes);
  const faults = useRun((run) => run.summary?.faults.length ?? 0);
  const namesIn = (states: readonly unknown[]): string =>
    describeNodes(
      facts.flatMap(({ state }, node) =>
        states.includes(state) && !isRemoved(cards?.[node]) ? [node] : [],
      ),
      namesOf(session),
      t,
    );
  const down = namesIn(ENDED);
  const paused = namesIn([ProcessState.paused]);
  return (
    <>
      <TriedTitle>{t('diagnosis.known')}</TriedTitle>
      <p>{t('diagnosis.knownLasting', { at: formatClock(diagnosis.atUs, 100_000) })}</p>
      {down !== '' && <p>{t('diagnosis.knownDown', { nodes: down })}</p>}
      {paused !== '' && <p>{t('diagnosis.knownPaused', { nodes: paused })}</p>}
      {faults > 0 && <p>{t('diagnosis.knownFaults', { faults })}</p>}
      <TriedNote>
        {t(diagnosis.toTry === 0 ? 'diagnosis.stepCause' : 'diagnosis.stepRemedies')}
      </TriedNote>
    </>
  );
}
