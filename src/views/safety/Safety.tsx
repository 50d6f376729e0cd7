import { useState } from 'react';
import { useT, type T } from '../../i18n/useT.ts';
import type { Risk, Survey } from '../../protocol/Survey.ts';
import { giveTogether } from '../../store/actions.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { Button } from '../../ui/Button.tsx';
import { sayProgress } from '../diagnosisWords.ts';
import { sayRisk, sayRow, sayVerdict } from '../surveyWords.ts';
import { TriedColumn, TriedNote, TriedTitle } from '../TriedColumn.tsx';
import { TriedRows, TriedScale, useFutureOf, type TriedRow } from '../TriedRows.tsx';

/** What would come of losing each node, machine and site, the worst first. */
export function Safety() {
  const t = useT();
  const survey = useRun((run) => run.survey);
  if (survey === null) return null;
  const sentence = survey === 'asked' ? t('safety.trying') : sayVerdict(survey, nameOf, t);
  return (
    <TriedColumn title={t('safety.tab')} sentence={sentence}>
      {survey !== 'asked' && survey.isServed && <Losses survey={survey} />}
    </TriedColumn>
  );
}

function Losses({ survey }: { readonly survey: Survey }) {
  const t = useT();
  const { risks, watchedUs, atUs, isComplete, toTry, untried } = survey;
  const isFelt = ({ outages, costs }: Risk): boolean => outages.length > 0 || costs > 0;
  const felt = risks.filter(isFelt).map((risk) => feltRow(risk, t));
  const harmless = risks
    .filter((risk) => !isFelt(risk))
    .map((risk) => ({
      name: sayRow(risk.place, nameOf, t),
      future: risk,
      outcome: t('safety.served'),
    }));
  const [wanted, show] = useState('');
  const all = [...felt, ...harmless];
  const row = all.find(({ name }) => name === wanted) ?? all[0];
  useFutureOf(row, atUs, watchedUs);
  const common = { watchedUs, shown: row?.name, onShow: show };
  return (
    <>
      <TriedNote>{t('safety.once')}</TriedNote>
      <TriedTitle
        aside={
          isComplete
            ? t('proof.each', { seconds: watchedUs / 1e6 })
            : sayProgress(risks.length, toTry, t)
        }
      >
        {t('proof.tried')}
      </TriedTitle>
      {felt.length > 0 && <TriedScale watchedUs={watchedUs} />}
      <TriedRows rows={felt} {...common} />
      {harmless.length > 0 && <TriedTitle>{t('safety.harmless')}</TriedTitle>}
      <TriedRows rows={harmless} isBrief {...common} />
      {untried > 0 && <TriedNote>{t('proof.untried', { count: untried })}</TriedNote>}
    </>
  );
}

function feltRow(risk: Risk, t: T): TriedRow {
  return {
    name: sayRow(risk.place, nameOf, t),
    future: risk,
    outcome: sayRisk(risk, t),
    isBad: risk.unserved > 0,
    action: <Button onClick={() => void giveTogether(risk.inputs)}>{t('proof.doIt')}</Button>,
  };
}
