import { useT } from '../../shared/language/useT.ts';
import { METRIC_NAMES, type MetricName } from '../../../../model/formats/questions/metrics.ts';
import {
  REQUIREMENTS_MAX,
  type Requirement,
} from '../../../../model/formats/questions/Question.ts';
import { deployedBy } from '../../../../analysis/runs/experiments/builtInQuestions.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { NumberInput, Part, Remove, type FieldsProps } from './fields.tsx';
import styles from './Runs.module.css';
import { describeCase } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { metricTitle } from '../../../../text/sentences/metrics/metricTexts.ts';

/** The usual lower limits of the metrics for which a higher value is better. */
const LOWER_LIMITS: Partial<Record<MetricName, number>> = {
  availabilityPercent: 99.9,
  hitRatePercent: 90,
  servedPerSecond: 1_000,
};

const DEFAULT_REQUIREMENT: Requirement = {
  metric: 'longestOutageS',
  atMost: 10,
  percent: 95,
  case: null,
};

export function RequirementFields({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { requirements, cases } = question;
  if (cases.length === 0) return null;
  const deployed = deployedBy(question);
  const caseNames = cases.map((one) => describeCase(t, one, question, deployed));
  const setRequirements = (others: readonly Requirement[]): void =>
    editQuestion(workspace, { ...question, requirements: others });
  return (
    <Part title={t('runs.requirements')}>
      {requirements.map((demand, index) => (
        <RequirementField
          key={index}
          name={t('runs.demand', { number: index + 1 })}
          demand={demand}
          caseNames={caseNames}
          onChange={(other) =>
            setRequirements(
              other === null ? requirements.toSpliced(index, 1) : requirements.with(index, other),
            )
          }
        />
      ))}
      {requirements.length < REQUIREMENTS_MAX && (
        <button
          type="button"
          className={styles.add}
          onClick={() => setRequirements([...requirements, DEFAULT_REQUIREMENT])}
        >
          {t('runs.addDemand')}
        </button>
      )}
    </Part>
  );
}

interface RequirementFieldProps {
  readonly name: string;
  readonly demand: Requirement;
  readonly caseNames: readonly string[];
  /** Called with null to remove the requirement. */
  readonly onChange: (demand: Requirement | null) => void;
}

function withMetric(
  { atMost = 0, percent, case: inCase }: Requirement,
  metric: MetricName,
): Requirement {
  const atLeast = LOWER_LIMITS[metric];
  return { metric, ...(atLeast === undefined ? { atMost } : { atLeast }), percent, case: inCase };
}

function RequirementField({ name, demand, caseNames, onChange }: RequirementFieldProps) {
  const t = useT();
  const change = (part: Partial<Requirement>): void => onChange({ ...demand, ...part });
  return (
    <fieldset aria-label={name} className={styles.editor}>
      <div className={styles.line}>
        <select
          aria-label={t('runs.metric')}
          value={demand.metric}
          onChange={({ target }) => onChange(withMetric(demand, target.value as MetricName))}
        >
          {[...new Set([...METRIC_NAMES, demand.metric])].map((metric) => (
            <option key={metric} value={metric}>
              {metricTitle(t, metric)}
            </option>
          ))}
        </select>
        <Remove name={name} onClick={() => onChange(null)} />
      </div>
      <div className={styles.line}>
        {(['atLeast', 'atMost'] as const).map(
          (limit) =>
            demand[limit] !== undefined && (
              <NumberInput
                key={limit}
                label={t(`runs.${limit}`)}
                value={demand[limit]}
                min={0}
                max={1e9}
                decimals={4}
                onChange={(value) => change({ [limit]: value })}
              />
            ),
        )}
        <NumberInput
          label={t('runs.percent')}
          value={demand.percent}
          min={1}
          max={100}
          onChange={(percent) => change({ percent })}
        />
      </div>
      {caseNames.length > 1 && (
        <select
          aria-label={t('runs.inCase')}
          value={demand.case ?? ''}
          onChange={({ target }) =>
            change({ case: target.value === '' ? null : Number(target.value) })
          }
        >
          <option value="">{t('runs.everyCase')}</option>
          {caseNames.map((caseName, index) => (
            <option key={index} value={index}>
              {caseName}
            </option>
          ))}
        </select>
      )}
    </fieldset>
  );
}
