import { useT, type T } from '../../i18n/useT.ts';
import type { DomainFailureResult, ResilienceReport } from '../../protocol/ResilienceReport.ts';
import { giveTogether } from '../../store/actions.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { Button } from '../../ui/Button.tsx';
import { describeRisk, describeRow, describeVerdict } from '../resilienceWords.ts';
import { WhatIfColumn, TriedNote } from '../WhatIfColumn.tsx';
import { WhatIfRows, type WhatIfRow } from '../WhatIfRows.tsx';

/** Shows the effect of losing each node, machine and site, worst first. */
export function Safety() {
  const t = useT();
  const report = useRun((run) => run.resilience);
  if (report === null) return null;
  const sentence = report === 'asked' ? t('safety.trying') : describeVerdict(report, nameOf, t);
  return (
    <WhatIfColumn title={t('safety.tab')} sentence={sentence}>
      {report !== 'asked' && report.isServed && <Losses report={report} />}
    </WhatIfColumn>
  );
}

function Losses({ report }: { readonly report: ResilienceReport }) {
  const t = useT();
  const { risks, watchedUs } = report;
  return (
    <>
      <TriedNote>{t('safety.once')}</TriedNote>
      <WhatIfRows
        rows={risks.filter(isFelt).map((risk) => feltRow(risk, t))}
        rest={risks.filter((risk) => !isFelt(risk)).map((risk) => harmlessRow(risk, t))}
        restTitle={t('safety.harmless')}
        watchedUs={watchedUs}
        progress={report}
      />
    </>
  );
}

function isFelt({ outages, costs, endangers }: DomainFailureResult): boolean {
  return outages.length > 0 || costs + endangers > 0;
}

function harmlessRow(risk: DomainFailureResult, t: T): WhatIfRow {
  return { name: describeRow(risk.place, nameOf, t), future: risk, outcome: t('safety.served') };
}

function feltRow(risk: DomainFailureResult, t: T): WhatIfRow {
  return {
    name: describeRow(risk.place, nameOf, t),
    future: risk,
    outcome: describeRisk(risk, t),
    isBad: risk.unserved > 0,
    action: <Button onClick={() => void giveTogether(risk.inputs)}>{t('proof.doIt')}</Button>,
  };
}
