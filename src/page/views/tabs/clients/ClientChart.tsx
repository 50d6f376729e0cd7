import { useRef } from 'react';
import type { Rows } from '../../../../model/base/csv.ts';
import { chartSpanUs } from '../../../charts/series/layoutSeries.ts';
import { seriesRows } from '../../../charts/series/seriesRows.ts';
import { useT } from '../../shared/language/useT.ts';
import type { ClientsSummary } from '../../../../model/protocol/ClientsSummary.ts';
import { LiveCanvas } from '../../shared/live/LiveCanvas.tsx';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import styles from './ClientChart.module.css';
import { clientSeriesOf, startupSamplesUs } from './clientSamples.ts';
import { drawClientChart } from './drawClientChart.ts';
import type { ClientLine } from './drawClientChart.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

export interface ClientChartLine extends ClientLine {
  readonly label: string;
  readonly read: (clients: ClientsSummary) => number;
}

interface ClientChartProps {
  /** The chart's name, which is used in the name of the exported file. */
  readonly name: string;
  readonly title: string;
  readonly lines: readonly ClientChartLine[];
  readonly least: number;
  readonly format: (value: number) => string;
}

/**
 * A chart of the last minute of one metric. The legend shows each line's style and current value.
 */
export function ClientChart({ name, title, lines, least, format }: ClientChartProps) {
  const session = useSession();
  const t = useT();
  const chart = useRef<HTMLElement>(null);
  const span = useRun((run) => `${chartSpanUs(run.transport.nowUs) / 1_000_000} s`);
  const nowOf = (line: ClientChartLine): string => {
    const clients = session.state.summary?.clients;
    return clients === undefined ? '–' : format(line.read(clients));
  };
  return (
    <figure ref={chart} className={styles.chart}>
      <figcaption className={styles.caption}>
        <h3>{title}</h3>
        {lines.map((line) => (
          <span key={line.label} className={styles.key}>
            <svg width="22" height="8" aria-hidden>
              <line
                x1="0"
                y1="4"
                x2="22"
                y2="4"
                stroke={`var(--${line.colour})`}
                strokeWidth="2"
                strokeDasharray={line.dash.join(' ')}
              />
            </svg>
            {line.label}
            <strong>
              <LiveText read={() => nowOf(line)} />
            </strong>
          </span>
        ))}
        <span className={styles.span}>{t('clients.lastSpan', { span })}</span>
        <SaveChart name={name} title={title} chart={chart} rows={() => rowsOf(session, lines)} />
      </figcaption>
      <LiveCanvas
        hasText
        className={styles.canvas}
        stamp={() => String(session.state.summary?.nowUs)}
        draw={(surface) =>
          drawClientChart(session, surface, {
            lines,
            least,
            format,
            nowUs: session.state.summary?.nowUs ?? 0,
            ago: (seconds) => t('clients.secondsAgo', { seconds }),
            now: t('clients.now'),
            startup: {
              untilUs: startupSamplesUs(session.state.summary),
              label: t('clients.starting'),
            },
          })
        }
      />
    </figure>
  );
}

/** Column names, indexed by `ClientField`. */
const COLUMNS = ['ok_per_s', 'errors_per_s', 'redirects_per_s', 'p50_us', 'p99_us'];

function rowsOf(session: RunSession, lines: readonly ClientLine[]): Rows {
  const fields = lines.map(({ field }) => field);
  const head = ['time_s', ...fields.map((field) => COLUMNS[field] ?? null)];
  return [head, ...seriesRows(clientSeriesOf(session), fields, session.state.summary?.nowUs ?? 0)];
}
