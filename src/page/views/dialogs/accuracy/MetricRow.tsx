import { Check, CircleDashed, CircleQuestionMark, Minus, TriangleAlert } from 'lucide-react';
import { useRef } from 'react';
import { axisTop, dotsPath, layoutDots, xOfValue } from '../../../charts/dots/layoutDots.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Agreement, ComparedMetric } from '../../../../model/protocol/Comparison.ts';
import { distributionOf } from '../../../../model/formats/questions/metrics.ts';
import { useSize } from '../../../ui/useSize.ts';
import styles from './FidelityReport.module.css';
import { describeMetric, formatMetricValue } from './fidelityWords.ts';

const ICONS = {
  differs: TriangleAlert,
  uncertain: CircleDashed,
  tooFewRecordings: CircleQuestionMark,
  agrees: Check,
  notJudged: Minus,
};
const HINTS: Partial<Record<Agreement, 'hintNotJudged' | 'tooFewNote'>> = {
  notJudged: 'hintNotJudged',
  tooFewRecordings: 'tooFewNote',
};

/**
 * Shows one metric of a fidelity experiment. Values from real servers are plotted above simulated
 * values on a shared axis, with both medians and whether they agree.
 */
export function MetricRow({ figure }: { readonly figure: ComparedMetric }) {
  const t = useT();
  const { name, agreement, recorded, simulated } = figure;
  const Icon = ICONS[agreement];
  const median = (values: readonly number[]): string =>
    values.length === 0 ? '–' : formatMetricValue(name, distributionOf(values).median);
  const apart = {
    difference: formatMetricValue(name, Math.abs(figure.difference)),
    allowed: formatMetricValue(name, figure.allowed),
  };
  return (
    <li className={styles.figure} data-agreement={agreement}>
      <span>{describeMetric(name)}</span>
      <Plot figure={figure} />
      <span className={styles.medians}>
        <span>
          <small>{t('accuracy.real')}</small> {median(recorded)}
        </span>
        <span>
          <small>{t('accuracy.simulated')}</small> {median(simulated)}
        </span>
      </span>
      <span className={styles.verdict} title={t(`accuracy.${HINTS[agreement] ?? 'apart'}`, apart)}>
        <Icon size={13} aria-hidden /> {t(`accuracy.verdict_${agreement}`)}
      </span>
    </li>
  );
}

const LANE_PX = 19;
const AXIS_PX = 14;

function Plot({ figure }: { readonly figure: ComparedMetric }) {
  const t = useT();
  const box = useRef<HTMLDivElement>(null);
  const { width } = useSize(box);
  const { name, recorded, stalled = [], simulated } = figure;
  const all = [...recorded, ...stalled, ...simulated];
  const from = Math.min(...all) < 0 ? -axisTop(all.map((value) => -value)) : 0;
  const to = axisTop(all);
  const frame = { widthPx: width, heightPx: LANE_PX, top: to - from };
  const dots = (values: readonly number[]): string =>
    dotsPath(
      layoutDots(
        values.map((value) => value - from),
        frame,
      ),
    );
  const tick = (values: readonly number[]): string =>
    values.length === 0
      ? ''
      : `M${xOfValue(distributionOf(values).median - from, frame)} 1V${LANE_PX}`;
  const spread = (values: readonly number[]): string =>
    values.length === 0
      ? '–'
      : t('accuracy.spread', {
          least: formatMetricValue(name, Math.min(...values)),
          most: formatMetricValue(name, Math.max(...values)),
        });
  const baseline = 2 * LANE_PX + AXIS_PX - 1;
  return (
    <div ref={box} className={styles.plot}>
      <span className="visually-hidden">
        {t('accuracy.plot', {
          figure: describeMetric(name),
          real: spread(recorded),
          simulated: spread(simulated),
        })}
      </span>
      {width > 0 && (
        <svg width={width} height={2 * LANE_PX + AXIS_PX} aria-hidden>
          <path className={styles.stalled} d={dots(stalled)} />
          <path className={styles.real} d={dots(recorded)} />
          <path className={styles.middle} d={tick(recorded)} />
          <g transform={`translate(0 ${LANE_PX})`}>
            <path className={styles.simulated} d={dots(simulated)} />
            <path className={styles.middle} d={tick(simulated)} />
            <path className={styles.floor} d={`M0 ${LANE_PX + 0.5}H${width}`} />
          </g>
          <text x={2} y={baseline}>
            {from === 0 ? 0 : formatMetricValue(name, from)}
          </text>
          <text x={width} y={baseline} textAnchor="end">
            {formatMetricValue(name, to)}
          </text>
        </svg>
      )}
    </div>
  );
}
