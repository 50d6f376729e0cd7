import { useState } from 'react';
import { useT, type T } from '../../i18n/useT.ts';
import { WATCHED_US, type Diagnosis, type Trial } from '../../protocol/Diagnosis.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { sayOutcome, sayProgress, sayRemedy } from '../diagnosisWords.ts';
import { RemedyButton } from '../RemedyButton.tsx';
import { TriedNote, TriedTitle } from '../TriedColumn.tsx';
import { TriedRows, TriedScale, useFutureOf, type TriedRow } from '../TriedRows.tsx';

/** Everything that was tried against the harm: what helped and at which price, and what did not. */
export function Remedies({ diagnosis }: { readonly diagnosis: Diagnosis }) {
  const t = useT();
  const { trials, isComplete, toTry, untried, atUs } = diagnosis;
  const helpful = trials.filter(({ helps }) => helps).map((trial) => helpfulRow(trial, t));
  const useless = trials.filter(({ helps }) => !helps).map((trial) => uselessRow(trial, t));
  const [wanted, show] = useState('');
  const all = [...helpful, ...useless];
  const row = all.find(({ name }) => name === wanted) ?? all[0];
  useFutureOf(row, atUs, WATCHED_US);
  const common = { watchedUs: WATCHED_US, shown: row?.name, onShow: show };
  return (
    <>
      <TriedTitle
        aside={
          isComplete
            ? t('proof.each', { seconds: WATCHED_US / 1e6 })
            : sayProgress(trials.length, toTry, t)
        }
      >
        {t('proof.tried')}
      </TriedTitle>
      {helpful.length > 0 && <TriedScale watchedUs={WATCHED_US} />}
      <TriedRows rows={helpful} {...common} />
      {isComplete && helpful.length === 0 && <TriedNote>{t('proof.nothingHelps')}</TriedNote>}
      {useless.length > 0 && <TriedTitle>{t('proof.useless')}</TriedTitle>}
      <TriedRows rows={useless} isBrief {...common} />
      {untried > 0 && <TriedNote>{t('proof.untried', { count: untried })}</TriedNote>}
    </>
  );
}

function helpfulRow(trial: Trial, t: T): TriedRow {
  const { remedy, costs } = trial;
  return {
    name: sayRemedy(remedy, nameOf, t),
    future: trial,
    outcome: sayOutcome(trial, t),
    isBad: costs > 0,
    action: remedy.kind !== 'wait' && (
      <RemedyButton trial={trial}>
        {costs > 0 ? t('proof.lose', { count: costs }) : t('proof.doIt')}
      </RemedyButton>
    ),
  };
}

function uselessRow(trial: Trial, t: T): TriedRow {
  const { remedy, costs, servedAfterUs, refusal } = trial;
  const left = t(servedAfterUs < 0 ? 'proof.notServed' : 'proof.noHelp');
  return {
    name: sayRemedy(remedy, nameOf, t),
    future: trial,
    outcome: costs > 0 ? t('proof.lostCount', { count: costs }) : left,
    isBad: costs > 0,
    hint: refusal && t('proof.refusal', { text: refusal }),
  };
}
