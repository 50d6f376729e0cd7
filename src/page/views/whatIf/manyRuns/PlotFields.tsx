import { useState } from 'react';
import { deployedBy } from '../../../../analysis/runs/experiments/builtInQuestions.ts';
import { defaultCases } from '../../../../analysis/runs/experiments/defaultCases.ts';
import { withFirstCase } from '../../../../analysis/runs/experiments/factors/offeredFactors.ts';
import { metricsOf } from '../../../../analysis/runs/experiments/checkMetrics.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import type { MetricName } from '../../../../model/formats/questions/metrics.ts';
import { runCount, RUNS_MAX } from '../../../../model/formats/questions/Question.ts';
import { describeMetric } from '../../../../text/plot/readPlot.ts';
import { describeCase } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { capitalized } from '../../../../text/sentences/manyRuns/describeSettings.ts';
import { chooseSeeds, editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { useT } from '../../shared/language/useT.ts';
import { FactorFields } from './FactorFields.tsx';
import { Select, type FieldsProps } from './fields.tsx';
import { useWorkspace } from '../../../store/session/context.ts';

/** From 60 seeds on, a finding can state that a factor makes no difference. */
const SEED_COUNTS = [20, 60, 200, 1_000];

/** The fields of the first view: the faults and the measure of the first case, the factors and the seeds. */
export function PlotFields({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { cases } = question;
  const [first] = cases;
  const metrics = metricsOf([{ setup: deployedBy(question) }]);
  const measure = (metric: MetricName): void =>
    first &&
    editQuestion(workspace, { ...question, cases: cases.with(0, { ...first, metrics: [metric] }) });
  return (
    <>
      <HappensField question={question} />
      <FactorFields question={question} />
      {first && (
        <Select label={t('runs.measure')} value={first.metrics[0] ?? ''} onChange={measure}>
          {first.metrics.length === 0 && <option value="">{t('runs.noFactor')}</option>}
          {[...new Set([...metrics, ...first.metrics])].map((metric) => (
            <option key={metric} value={metric}>
              {describeMetric(t, metric)}
            </option>
          ))}
        </Select>
      )}
      <SeedsField question={question} />
    </>
  );
}

function SeedsField({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const affordable = SEED_COUNTS.filter((seeds) => runCount({ ...question, seeds }) <= RUNS_MAX);
  const counts = [...new Set([...affordable, question.seeds])].toSorted((a, b) => a - b);
  return (
    <Select
      label={t('runs.seedsPerPoint')}
      value={String(question.seeds)}
      onChange={(seeds) => chooseSeeds(workspace, { seeds: Number(seeds) })}
    >
      {counts.map((seeds) => (
        <option key={seeds} value={seeds}>
          {formatInteger(seeds)}
        </option>
      ))}
    </Select>
  );
}

function HappensField({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const [first] = question.cases;
  // The run's own faults stay in the list after the user has tried others.
  const [initial] = useState(first);
  const deployed = deployedBy(question);
  const all = [initial ?? [], defaultCases(deployed), first ?? []].flat();
  const byFaults = new Map(all.map((one) => [one.faults.join('\n'), one]));
  const choose = (faults: string): void => {
    const chosen = byFaults.get(faults);
    if (chosen) editQuestion(workspace, withFirstCase(question, chosen));
  };
  return (
    <Select label={t('runs.whatHappens')} value={first?.faults.join('\n') ?? ''} onChange={choose}>
      {first === undefined && <option value="">{t('runs.chooseFault')}</option>}
      {[...byFaults].map(([faults, one]) => (
        <option key={faults} value={faults}>
          {capitalized(
            describeCase(t, one, one === first ? question : { ...question, choices: [] }, deployed),
          )}
        </option>
      ))}
    </Select>
  );
}
