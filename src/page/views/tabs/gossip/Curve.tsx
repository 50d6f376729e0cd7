import { useCallback, type ReactNode } from 'react';
import type { Rows } from '../../../../model/base/csv.ts';
import { isRemoved } from '../../../../model/protocol/deployment.ts';
import { curvePath } from '../../../charts/failureDetection/suspicionCurve.ts';
import type { AxisScale } from '../../../charts/time/placeTicks.ts';
import { timeTicks } from '../../../charts/time/timeTicks.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { TimeAxis } from '../../shared/chart/TimeAxis.tsx';
import { useT } from '../../shared/language/useT.ts';
import styles from './Curve.module.css';
import type { Suspicion } from './useSuspicion.ts';
import { useRun } from '../../../store/session/context.ts';

const COUNTS = ['flagged', 'failed'] as const;
const TICK_GAP_EM = 6;

/** The number of nodes that have flagged one node, from the start of its silence. */
export function Curve({ suspicion }: { readonly suspicion: Suspicion | null }): ReactNode {
  const t = useT();
  return suspicion ? (
    <Plot {...suspicion} />
  ) : (
    <p className={styles.empty}>{t('gossip.noCurve')}</p>
  );
}

function Plot({ node, curve, nowUs, suspects, choose }: Suspicion): ReactNode {
  const t = useT();
  const nameOf = useNameOf();
  const others = useRun(
    ({ summary }) => (summary?.nodes.filter((one) => !isRemoved(one)).length ?? 0) - 1,
  );
  const { fromUs, toUs, points } = curve;
  const top = Math.max(1, others, ...points.map(({ flagged }) => flagged));
  const scale = useCallback((widthEm: number) => axisOf(fromUs, toUs, widthEm), [fromUs, toUs]);
  return (
    <div className={styles.curve} data-testid="suspicion-curve">
      <ul className={styles.key}>
        {suspects.length > 1 && (
          <li>
            <select
              aria-label={t('gossip.suspect')}
              value={node}
              onChange={({ target }) => choose(Number(target.value))}
            >
              {suspects.map((one) => (
                <option key={one.node} value={one.node}>
                  {nameOf(one.node)}
                </option>
              ))}
            </select>
          </li>
        )}
        {COUNTS.map((name) => (
          <li key={name}>
            <i data-count={name} />
            {t(`gossip.curve_${name}`, { count: points.at(-1)?.[name] ?? 0 })}
          </li>
        ))}
      </ul>
      <div className={styles.scale} aria-hidden>
        <span>{top}</span>
        <span>0</span>
      </div>
      <div className={styles.plot}>
        <svg viewBox="0 0 100 100" preserveAspectRatio="none" aria-hidden>
          {COUNTS.map((name) => (
            <path key={name} data-count={name} d={curvePath(curve, name, top, nowUs)} />
          ))}
        </svg>
      </div>
      <TimeAxis className={styles.axis} scale={scale} />
    </div>
  );
}

function axisOf(fromUs: number, toUs: number, widthEm: number): AxisScale {
  const options = { originUs: 0, isRelative: false, gapPx: TICK_GAP_EM };
  const ticks = timeTicks({ fromUs, toUs }, widthEm, options);
  return {
    domain: [fromUs, toUs],
    ticks: ticks.map(({ atUs, label }) => ({ value: atUs, label })),
  };
}

/** Returns the changes of the curve, as rows for CSV export. */
export function curveRows(suspicion: Suspicion | null, subject: string): Rows {
  return [
    ['time_s', 'subject', 'pfail_or_fail', 'fail'],
    ...(suspicion?.curve.points ?? []).map(({ atUs, flagged, failed }) => [
      atUs / 1_000_000,
      subject,
      flagged,
      failed,
    ]),
  ];
}
