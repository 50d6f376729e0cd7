import { useRef, useState } from 'react';
import { axisTop, xOfValue, type DotsFrame } from '../../../charts/dots/layoutDots.ts';
import { formatCount } from '../../../../model/base/formatQuantity.ts';
import { valueTicks } from '../../../charts/series/layoutSeries.ts';
import { useT } from '../../shared/language/useT.ts';
import {
  METRICS,
  distributionOf,
  type MetricName,
} from '../../../../model/formats/questions/metrics.ts';
import type { ManyRuns, PlayedRun } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { comparableRecordings } from '../../../../analysis/runs/experiments/comparableRecordings.ts';
import { runRows } from '../../../../analysis/runs/experiments/runRows.ts';
import { openDot } from '../../../store/manyRuns/manyRuns.ts';
import { useSize } from '../../../ui/useSize.ts';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import styles from './Answer.module.css';
import { colourOf } from './ChoiceFields.tsx';
import { RecordedDots, RunsPlot } from './RunsPlot.tsx';
import { describeUnwritten } from '../../../../text/sentences/manyRuns/describeBasis.ts';
import {
  describeCase,
  describeChoices,
  formatDistribution,
} from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { PickedRun } from './PickedRun.tsx';
import { TimeAxis } from '../../shared/chart/TimeAxis.tsx';
import { useWorkspace } from '../../../store/session/context.ts';
import { metricTitle } from '../../../../text/sentences/metrics/metricTexts.ts';

interface ChartProps {
  readonly many: ManyRuns;
  readonly inCase: number;
  readonly metric: MetricName;
  readonly caption: string;
}

interface Picked {
  readonly many: ManyRuns;
  readonly choice: number;
  readonly run: PlayedRun;
}

const ROW_PX = 40;

/**
 * Plots one metric for one fault scenario. Each compared configuration gets a row with one dot per
 * simulated run. Measurements from real Redis servers, if there are any, are shown below that row.
 */
export function MetricChart({ many, inCase, metric, caption }: ChartProps) {
  const workspace = useWorkspace();
  const t = useT();
  const chart = useRef<HTMLElement>(null);
  const axis = useRef<HTMLDivElement>(null);
  const { width } = useSize(axis);
  const [chosen, setPicked] = useState<Picked | null>(null);
  const picked = chosen?.many === many ? chosen : null;
  const { question } = many;
  const [names, setting] = describeChoices(t, question.choices);
  const rows = rowsOf(many, inCase, metric);
  const all = rows.flatMap(({ values, real }) => [...values, ...real]);
  const frame = {
    widthPx: width,
    heightPx: ROW_PX,
    top: axisTop(all),
    hasBeyond: all.includes(Infinity),
  };
  const caseText = describeCase(t, question.cases[inCase], question);
  const title = t('runs.chartTitle', { metric: metricTitle(t, metric), case: caseText });
  return (
    <figure ref={chart} className={styles.chart} aria-label={title}>
      <figcaption>
        <h3>{title}</h3>
        <SaveChart
          name={metric}
          title={title}
          chart={chart}
          rows={() => runRows(many, inCase)}
          caption={caption}
        />
      </figcaption>
      <div className={styles.rows}>
        <Headings metric={metric} />
        {rows.map(({ runs, values, real }, choice) => (
          <div key={choice} className={styles.row} style={{ color: colourOf(choice) }}>
            <span className={styles.name}>
              <i />
              <span>{names[choice]}</span>
            </span>
            <RunsPlot
              label={t('runs.runsOf', { choice: names[choice], title })}
              runs={runs}
              metric={metric}
              frame={frame}
              picked={picked?.choice === choice ? picked.run : null}
              onPick={(run) => setPicked({ many, choice, run })}
              onOpen={(run) => openDot(workspace, { choice, inCase, seed: run.seed })}
            />
            <Figures metric={metric} values={values} />
            {real.length > 0 && (
              <>
                <span className={styles.real}>{t('runs.real')}</span>
                <RecordedDots values={real} frame={frame} />
                <Figures metric={metric} values={real} isQuiet />
              </>
            )}
          </div>
        ))}
        <span className={styles.setting}>{setting}</span>
        <div ref={axis} className={styles.axis}>
          {METRICS[metric].unit !== 'runs' && (
            <Axis frame={frame} isWhole={METRICS[metric].unit === 'count'} />
          )}
        </div>
      </div>
      {rows.some(({ real }) => real.length > 0) && (
        <p className={styles.quiet}>{t('runs.realNote')}</p>
      )}
      {metric === 'failedOrBlockedWrites' && (
        <p className={styles.quiet}>{describeUnwritten(t, many)}</p>
      )}
      {picked && (
        <PickedRun many={many} address={{ choice: picked.choice, inCase, seed: picked.run.seed }} />
      )}
    </figure>
  );
}

/**
 * Returns the runs of each compared configuration, sorted by this metric and then by lost writes.
 */
function rowsOf(many: ManyRuns, inCase: number, metric: MetricName) {
  const { of } = METRICS[metric];
  return many.choices.map(({ setup, cases }, choice) => {
    const runs = many
      .played(choice, inCase)
      .toSorted(({ metrics: a }, { metrics: b }) =>
        of(a) === of(b) ? a.lost - b.lost : of(a) - of(b),
      );
    const real =
      metric === 'longestOutageS' ? comparableRecordings(setup, cases[inCase] ?? []) : [];
    return { runs, values: runs.map(({ metrics }) => of(metrics)), real };
  });
}

interface FiguresProps {
  readonly metric: MetricName;
  readonly values: readonly number[];
  readonly isQuiet?: boolean;
}

function Headings({ metric }: Pick<FiguresProps, 'metric'>) {
  const t = useT();
  const isShare = METRICS[metric].unit === 'runs';
  return (
    <>
      <span className={styles.firstHeading}>
        {t(isShare ? 'runs.columnAffected' : 'runs.columnMedian')}
      </span>
      <span className={styles.heading}>{t(isShare ? 'runs.columnAll' : 'runs.columnRange')}</span>
    </>
  );
}

function Figures({ metric, values, isQuiet = false }: FiguresProps) {
  const t = useT();
  const [median, range] = formatDistribution(t, metric, distributionOf(values));
  return (
    <>
      <span className={isQuiet ? styles.range : styles.median}>{median}</span>
      <span className={styles.range}>{range}</span>
    </>
  );
}

function Axis({ frame, isWhole }: { readonly frame: DotsFrame; readonly isWhole: boolean }) {
  const ticks = valueTicks(frame.top, Math.max(1, Math.floor(frame.widthPx / 70)));
  const marks = [
    ...(frame.hasBeyond ? [Infinity] : []),
    ...ticks.filter((tick) => !isWhole || Number.isInteger(tick)),
  ].map((value) => ({
    // Tick positions are given in pixels rather than as metric values, because infinite values have
    // their own position at the end of the axis.
    value: xOfValue(value, frame),
    label: value === Infinity ? '∞' : value < 10 ? String(value) : formatCount(value),
  }));
  return <TimeAxis scale={() => ({ domain: [0, frame.widthPx], ticks: marks })} />;
}
