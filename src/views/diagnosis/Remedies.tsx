import { hasOnlyLossyRemedies } from '../../analysis/headline/findings.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { OBSERVATION_US, type Diagnosis, type RemedyResult } from '../../protocol/Diagnosis.ts';
import { nameOf } from '../../store/nodeNames.ts';
import {
  describeCommands,
  describeOutcome,
  describeRemedy,
} from '../../sentences/diagnosis/diagnosisWords.ts';
import { RemedyButton } from '../whatIf/RemedyButton.tsx';
import { TriedNote } from '../whatIf/WhatIfColumn.tsx';
import { WhatIfRows, type WhatIfRow } from '../whatIf/WhatIfRows.tsx';

/**
 * Lists the remedies that were tried in what-if simulations: first those that helped, with their
 * side effects, then those that did not.
 */
export function Remedies({ diagnosis }: { readonly diagnosis: Diagnosis }) {
  const t = useT();
  const { trials } = diagnosis;
  return (
    <>
      {hasOnlyLossyRemedies(diagnosis) && <TriedNote>{t('diagnosis.onlyLossy')}</TriedNote>}
      <WhatIfRows
        rows={trials.filter(({ helps }) => helps).map((trial) => helpfulRow(trial, t))}
        noRows={t('diagnosis.nothingHelps')}
        rest={trials.filter(({ helps }) => !helps).map((trial) => uselessRow(trial, t))}
        restTitle={t('diagnosis.useless')}
        watchedUs={OBSERVATION_US}
        progress={diagnosis}
      />
    </>
  );
}

function helpfulRow(trial: RemedyResult, t: T): WhatIfRow {
  const { remedy, newlyLost, atRisk, keepsData, inputs, secondStep } = trial;
  const hasCommands = [...inputs, ...(secondStep?.inputs ?? [])].some((input) => 'argv' in input);
  return {
    name: describeRemedy(remedy, nameOf, t),
    future: trial,
    outcome: describeOutcome(trial, t),
    isBad: !keepsData || atRisk > 0,
    ...(hasCommands && { commands: describeCommands(trial, nameOf, t) }),
    action: remedy.kind !== 'wait' && (
      <RemedyButton trial={trial}>
        {newlyLost > 0 ? t('diagnosis.lose', { count: newlyLost }) : t('diagnosis.doIt')}
      </RemedyButton>
    ),
  };
}

function uselessRow(trial: RemedyResult, t: T): WhatIfRow {
  const { remedy, newlyLost, newlyAtRisk, servedAfterUs, refusal } = trial;
  const left = t(servedAfterUs < 0 ? 'diagnosis.notServed' : 'diagnosis.noHelp');
  const losses = [
    ...(newlyLost > 0 ? [t('diagnosis.lostCount', { count: newlyLost })] : []),
    ...(newlyAtRisk > 0 ? [t('diagnosis.atRiskCount', { count: newlyAtRisk })] : []),
  ];
  return {
    name: describeRemedy(remedy, nameOf, t),
    future: trial,
    outcome: losses.join(' · ') || left,
    isBad: losses.length > 0,
    hint: refusal && t('diagnosis.refusal', { text: refusal }),
  };
}
