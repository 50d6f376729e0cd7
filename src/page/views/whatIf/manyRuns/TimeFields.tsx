import { deployedBy } from '../../../../analysis/runs/experiments/builtInQuestions.ts';
import {
  durationUsIn,
  recurringCase,
  recurringOf,
  withDuration,
} from '../../../../analysis/runs/experiments/timedCases.ts';
import { formatSpan } from '../../../../model/base/formatTime.ts';
import { MINUTE_US } from '../../../../model/base/timeUnits.ts';
import type { RecurringFailures } from '../../../../model/formats/faults/randomFaults.ts';
import {
  DURATION_SETTING,
  FAILURE_INTERVAL,
  FAULT_LENGTH,
} from '../../../../model/formats/settings/readExperimentSettings.ts';
import { setsSetting } from '../../../../analysis/runs/experiments/editQuestion.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { useT } from '../../shared/language/useT.ts';
import { Select, type FieldsProps } from './fields.tsx';
import styles from './Runs.module.css';

const MINUTES = {
  every: [10, 60, 360, 1_440, 10_080],
  length: [0.5, 1, 10, 60],
  duration: [1, 10, 60, 360, 1_440, 14_400],
};

/** The times of the first case's random failures, and the duration. A time that a factor sets is left out. */
export function TimeFields({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { cases } = question;
  const [first] = cases;
  const durationUs = durationUsIn(question);
  if (first === undefined || durationUs === null) return null;
  const recurring = recurringOf(first.faults, deployedBy(question));
  const change = (failures: RecurringFailures): void => {
    const { faults } = recurringCase(failures);
    editQuestion(workspace, { ...question, cases: cases.with(0, { ...first, faults }) });
  };
  return (
    <div className={styles.times}>
      {recurring && !setsSetting(question, FAILURE_INTERVAL) && (
        <SpanSelect
          label={t('runs.failEvery')}
          minutes={MINUTES.every}
          valueUs={recurring.everyUs}
          onChange={(everyUs) => change({ ...recurring, everyUs })}
        />
      )}
      {recurring && !setsSetting(question, FAULT_LENGTH) && (
        <SpanSelect
          label={t('runs.failFor')}
          minutes={MINUTES.length}
          valueUs={recurring.forUs}
          onChange={(forUs) => change({ ...recurring, forUs })}
        />
      )}
      {!setsSetting({ ...question, settings: '' }, DURATION_SETTING) && (
        <SpanSelect
          label={t('runs.measureOver')}
          minutes={MINUTES.duration}
          valueUs={durationUs}
          onChange={(us) => editQuestion(workspace, withDuration(question, us))}
        />
      )}
    </div>
  );
}

interface SpanSelectProps {
  readonly label: string;
  readonly minutes: readonly number[];
  readonly valueUs: number;
  readonly onChange: (us: number) => void;
}

function SpanSelect({ label, minutes, valueUs, onChange }: SpanSelectProps) {
  const spans = [...new Set([...minutes.map((count) => count * MINUTE_US), valueUs])];
  return (
    <Select label={label} value={String(valueUs)} onChange={(us) => onChange(Number(us))}>
      {spans
        .toSorted((a, b) => a - b)
        .map((us) => (
          <option key={us} value={us}>
            {formatSpan(us)}
          </option>
        ))}
    </Select>
  );
}
