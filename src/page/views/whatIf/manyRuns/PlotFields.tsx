import { useState } from 'react';
import { deployedBy } from '../../../../analysis/runs/experiments/builtInQuestions.ts';
import { anyNodeCases, defaultCases } from '../../../../analysis/runs/experiments/defaultCases.ts';
import { withFirstCase } from '../../../../analysis/runs/experiments/factors/offeredFactors.ts';
import { describeCase } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { capitalized } from '../../../../text/sentences/manyRuns/describeSettings.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { useT } from '../../shared/language/useT.ts';
import { MeasureField } from './MeasureField.tsx';
import { TimeFields } from './TimeFields.tsx';
import { FactorFields } from './FactorFields.tsx';
import { Select, type FieldsProps } from './fields.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import type { Case } from '../../../../model/formats/questions/Question.ts';
import {
  WITHOUT_FAULT,
  listRecurringCases,
  recurringOf,
} from '../../../../analysis/runs/experiments/timedCases.ts';

/** The fields of the first view: the faults and the measure of the first case, and the factors. */
export function PlotFields({ question }: FieldsProps) {
  return (
    <>
      <HappensField question={question} />
      <TimeFields question={question} />
      <FactorFields question={question} />
      <MeasureField question={question} />
    </>
  );
}

function HappensField({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const [first] = question.cases;
  // The run's own faults stay in the list after the user has tried others.
  const [initial] = useState(first);
  const deployed = deployedBy(question);
  const all = [
    initial ?? [],
    defaultCases(deployed),
    anyNodeCases(deployed),
    listRecurringCases(deployed),
    WITHOUT_FAULT,
    first ?? [],
  ].flat();
  // Random failures are one entry, whatever their times are.
  const keyOf = ({ faults }: Case): string =>
    recurringOf(faults, deployed)?.of ?? (faults.join('\n') || 'none');
  const byFaults = new Map(all.map((one) => [keyOf(one), one]));
  const labelOf = (one: Case): string => {
    const recurring = recurringOf(one.faults, deployed);
    if (recurring !== null) return t(`runs.randomCase_${recurring.of}`);
    return describeCase(t, one, one === first ? question : { ...question, choices: [] }, deployed);
  };
  const choose = (faults: string): void => {
    const chosen = byFaults.get(faults);
    if (chosen) editQuestion(workspace, withFirstCase(question, chosen));
  };
  return (
    <Select label={t('runs.whatHappens')} value={first ? keyOf(first) : ''} onChange={choose}>
      {first === undefined && <option value="">{t('runs.chooseFault')}</option>}
      {[...byFaults].map(([faults, one]) => (
        <option key={faults} value={faults}>
          {capitalized(labelOf(one))}
        </option>
      ))}
    </Select>
  );
}
