import {
  drawbackOf,
  isHarmful,
  isRecommendable,
  isUseful,
} from '../../../../analysis/runs/headline/predictions.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import {
  OBSERVATION_US,
  type Diagnosis,
  type RemedyResult,
} from '../../../../model/protocol/Diagnosis.ts';
import { applyRemedy } from '../../../store/headline/applyRemedy.ts';
import { useIsDiagnosisCurrent } from '../../../store/headline/situation.ts';
import {
  describeCommands,
  describeRemedy,
} from '../../../../text/sentences/diagnosis/diagnosisWords.ts';
import {
  describeBriefly,
  describeOutcome,
} from '../../../../text/sentences/diagnosis/effectWords.ts';
import { asksFirst, RemedyButton, TestedAt } from '../RemedyButton.tsx';
import { TriedNote } from '../WhatIfColumn.tsx';
import { WhatIfRows, type WhatIfRow } from '../WhatIfRows.tsx';
import { allInputsOf } from '../../../../analysis/runs/diagnosis/allInputsOf.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';

/**
 * Lists the remedies that were tried in what-if simulations: first those that helped fully or partly, with their
 * side effects, then those that did not.
 */
export function Remedies({ diagnosis }: { readonly diagnosis: Diagnosis }) {
  const session = useSession();
  const t = useT();
  const { trials } = diagnosis;
  const drawback = drawbackOf(diagnosis);
  if (!useIsDiagnosisCurrent()) return <TriedNote>{t('diagnosis.testingAgain')}</TriedNote>;
  return (
    <>
      {drawback !== null && <TriedNote>{t(`diagnosis.only_${drawback}`)}</TriedNote>}
      <WhatIfRows
        rows={trials
          .filter(isUseful)
          .map((trial) => helpfulRow(session, trial, diagnosis.isComplete, t))}
        noRows={t('diagnosis.nothingHelps')}
        rest={trials
          .filter((trial) => !isUseful(trial))
          .map((trial) => uselessRow(session, trial, t))}
        restTitle={t('diagnosis.useless')}
        watchedUs={OBSERVATION_US}
        progress={diagnosis}
      />
      {trials.length > 0 && <TestedAt />}
    </>
  );
}

/** A harmful remedy cannot be applied until all the alternatives have been tested. */
function helpfulRow(
  session: RunSession,
  trial: RemedyResult,
  isComplete: boolean,
  t: T,
): WhatIfRow {
  const { remedy, effect, atRisk } = trial;
  const hasCommands = allInputsOf(trial).some((input) => 'argv' in input);
  const name = describeRemedy(remedy, namesOf(session), t);
  return {
    name,
    future: trial,
    outcome: describeOutcome(trial, t),
    isBad: !isRecommendable(trial) || atRisk > 0,
    ...(hasCommands && { commands: describeCommands(trial, namesOf(session), t) }),
    action: remedy.kind !== 'wait' && (isComplete || !isHarmful(effect)) && (
      <RemedyButton
        action={name}
        prediction={trial}
        onApply={() => void applyRemedy(session, trial)}
      >
        {t(asksFirst(session, trial) ? 'diagnosis.doItAsking' : 'diagnosis.doIt')}
      </RemedyButton>
    ),
  };
}

function uselessRow(session: RunSession, trial: RemedyResult, t: T): WhatIfRow {
  const { remedy, effect, servedAfterUs, refusal } = trial;
  const isBad = isHarmful(effect);
  const left = t(servedAfterUs < 0 ? 'diagnosis.notServed' : 'diagnosis.noHelp');
  return {
    name: describeRemedy(remedy, namesOf(session), t),
    future: trial,
    outcome: isBad ? describeBriefly(trial, t) : left,
    isBad,
    hint: refusal && t('diagnosis.refusal', { text: refusal }),
  };
}
