import { useState } from 'react';
import { listFieldMetrics } from '../../../../analysis/runs/experiments/checkMetrics.ts';
import { withMeasure } from '../../../../analysis/runs/experiments/factors/withMeasure.ts';
import { fieldOf, INFO_COMMANDS } from '../../../../model/formats/questions/fieldMetrics.ts';
import { METRIC_NAMES, type MetricName } from '../../../../model/formats/questions/metrics.ts';
import { splitSettings } from '../../../../model/formats/settings/Setting.ts';
import { describeMetric } from '../../../../text/plot/readPlot.ts';
import { describeSettings } from '../../../../text/sentences/manyRuns/describeSettings.ts';
import { editQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { useT } from '../../shared/language/useT.ts';
import { Select, type FieldsProps } from './fields.tsx';
import styles from './Runs.module.css';

/** What the last chosen metric did to the shared settings. */
interface SettingsChange {
  readonly before: string;
  readonly after: string;
  readonly added: string;
}

/** Chooses the first case's metric. The settings that a metric adds are removed again with the next one. */
export function MeasureField({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const [last, setLast] = useState<SettingsChange | null>(null);
  const [first] = question.cases;
  if (first === undefined) return null;
  const change = last?.after === question.settings ? last : null;
  const measure = (metric: MetricName): void => {
    const before = change?.before ?? question.settings;
    const { question: edited, added } = withMeasure({ ...question, settings: before }, metric);
    setLast({ before, after: edited.settings, added });
    editQuestion(workspace, edited);
  };
  const added = splitSettings(change?.added ?? '').map((one) => describeSettings(t, [one]).label);
  return (
    <div className={styles.editor}>
      <Select label={t('runs.measure')} value={first.metrics[0] ?? ''} onChange={measure}>
        {first.metrics.length === 0 && <option value="">{t('runs.noFactor')}</option>}
        {METRIC_NAMES.map((metric) => (
          <option key={metric} value={metric}>
            {describeMetric(t, metric)}
          </option>
        ))}
        {(['info', 'clusterInfo'] as const).map((command) => (
          <optgroup key={command} label={INFO_COMMANDS[command]}>
            {listFieldMetrics(command).map((metric) => (
              <option key={metric} value={metric}>
                {fieldOf(metric).field}
              </option>
            ))}
          </optgroup>
        ))}
      </Select>
      {added.length > 0 && (
        <output className={styles.quiet}>
          {t('runs.addedNeeds', { settings: added.join(' · ') })}
        </output>
      )}
    </div>
  );
}
