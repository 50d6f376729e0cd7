import { useState } from 'react';
import type { Sweep } from '../../../../analysis/runs/experiments/factors/readSweep.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { describeMetric } from '../../../../text/plot/readPlot.ts';
import {
  describeFactor,
  describeLevel,
} from '../../../../text/sentences/manyRuns/describeFactors.ts';
import { formatWithUnit } from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { openDot } from '../../../store/manyRuns/manyRuns.ts';
import { Modal } from '../../../ui/Modal.tsx';
import { useFirstRows } from '../../shared/controls/useFirstRows.tsx';
import { useT } from '../../shared/language/useT.ts';
import answerStyles from './Answer.module.css';
import { describeRun } from './describeRun.ts';
import { MetricTable } from './MetricTable.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import { describeUnwritten } from '../../../../text/sentences/manyRuns/describeBasis.ts';
import styles from './Runs.module.css';

interface RunsTableProps {
  readonly many: ManyRuns;
  readonly sweep: Sweep;
}

const FIRST_ROWS = 200;

/** A link to a dialog with the medians of all metrics, and a row for each run of a plot. */
export function RunsTable({ many, sweep }: RunsTableProps) {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={styles.further} onClick={() => setOpen(true)}>
        {t('runs.runsTable')}
      </button>
      <Modal
        open={isOpen}
        onClose={() => setOpen(false)}
        title={t('runs.runsTable')}
        closeLabel={t('app.close')}
        width={1_000}
      >
        <MetricTable many={many} />
        <p className={answerStyles.legend}>{describeUnwritten(t, many)}</p>
        <Rows sweep={sweep} />
      </Modal>
    </>
  );
}

function Rows({ sweep }: Pick<RunsTableProps, 'sweep'>) {
  const workspace = useWorkspace();
  const t = useT();
  const { factors, series, metric, inCase } = sweep;
  const runs = series.flatMap(({ level, points }) =>
    points.flatMap((point) => point.runs.map((run, at) => ({ ...run, point, level, at }))),
  );
  const { shown, more } = useFirstRows(runs, FIRST_ROWS);
  const names = factors.map(({ setting }) => describeFactor(t, setting));
  return (
    <div className={answerStyles.table}>
      <table>
        <thead>
          <tr>
            {[...names, describeMetric(t, metric), t('runs.columnRun')].map((name, at) => (
              <th key={at} scope="col">
                <b>{name}</b>
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {shown.map(({ seed, metrics, point, level, at }) => (
            <tr key={`${point.choice} ${seed}`}>
              {factors.map(({ setting }, place) => (
                <td key={place}>
                  {describeLevel(t, setting, (place ? level : point)?.value ?? '')}
                </td>
              ))}
              <td>{formatWithUnit(t, metric, point.values[at] ?? NaN)}</td>
              <td>
                <button
                  type="button"
                  className={styles.add}
                  onClick={() => openDot(workspace, { choice: point.choice, inCase, seed })}
                >
                  {t('runs.runSeed', { seed })}
                </button>{' '}
                {describeRun(t, metrics)}
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {more}
    </div>
  );
}
