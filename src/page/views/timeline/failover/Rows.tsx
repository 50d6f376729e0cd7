/**
 * The rows of the failover timeline. CSS positions their bars from times in seconds, so that the
 * bars move without re-rendering.
 */
import { useRef, type CSSProperties, type ReactNode } from 'react';
import { textEm } from '../../../../model/base/textEm.ts';
import { hueOfShard } from '../../shared/chart/hueOf.ts';
import type { LaneRow, LaneSpan } from './laneRows.ts';
import styles from './Rows.module.css';
import { useRunningLabels } from './runningLabels.ts';
import { useSession } from '../../../store/session/context.ts';

/** The padding around a label inside its bar. */
const PADDING_EM = 0.9;

export function period(fromUs: number, toUs: number): CSSProperties {
  const isOpen = toUs < 0 || toUs === Infinity;
  return {
    '--start': fromUs / 1e6,
    '--end': isOpen ? 'var(--known)' : toUs / 1e6,
  } as CSSProperties;
}

/** Identifies a bar for as long as it is on the timeline. */
export function barId({ title }: LaneRow, { look, fromUs }: LaneSpan): string {
  return `${title}/${look}/${fromUs}`;
}

interface LaneProps {
  readonly row: LaneRow;
  /** Whether the row's node is selected or under the pointer. */
  readonly emphasis?: 'selected' | 'hovered' | undefined;
  /** The `barId` of the selected bar. */
  readonly selected?: string | null;
  /** A figure to show beside the title. */
  readonly value?: ReactNode;
  /** A drawing to show behind the bars. */
  readonly children?: ReactNode;
}

export function Lane({ row, emphasis, selected, value, children }: LaneProps) {
  const bars = (spans: readonly LaneSpan[]): ReactNode =>
    spans.map((span) => {
      const id = barId(row, span);
      return <Span key={id} id={id} span={span} isSelected={id === selected} />;
    });
  return (
    <li
      className={styles.row}
      data-row-node={row.node}
      data-emphasis={emphasis}
      data-future={row.future && ''}
    >
      <span className={styles.title}>
        <span title={row.title}>{row.title}</span>{' '}
        {value ?? (row.note && <small>{row.note}</small>)}
      </span>
      <span className={styles.plot} data-lane data-phased={row.phases && ''}>
        {row.phases?.map(({ name, title, episode, startUs, endUs }) => (
          <i
            key={`${episode}/${name}`}
            className={`${styles.bar} ${styles.hue} ${styles.lanePhase}`}
            style={period(startUs, endUs)}
            data-hue={name}
            data-bar={`${episode}/${name}`}
            data-episode={episode}
            data-tip={title}
          />
        ))}
        {children}
        {bars(row.spans)}
        {row.future && <span className={styles.future}>{bars(row.future)}</span>}
      </span>
    </li>
  );
}

interface SpanProps {
  readonly id: string;
  readonly span: LaneSpan;
  readonly isSelected: boolean;
}

function Span({ id, span, isSelected }: SpanProps) {
  const session = useSession();
  const { fromUs, toUs, look, subject, shard = -1, seq, severity, episode } = span;
  const labels =
    subject === undefined
      ? span.labels
      : [...span.labels.map((label) => `${subject}: ${label}`), ...span.labels.slice(-1)];
  const bar = useRef<HTMLSpanElement>(null);
  useRunningLabels(bar, span);
  const isMark = fromUs === toUs;
  const needs = labels.map((label) => textEm(label, true) + PADDING_EM);
  return (
    <span
      ref={bar}
      className={isMark ? styles.mark : styles.span}
      data-look={look}
      data-bar={id}
      data-tip={labels[0]}
      data-seq={seq}
      data-severity={severity}
      data-episode={episode}
      data-selected={isSelected || undefined}
      style={{ ...period(fromUs, toUs), ...hueOfShard(session, shard) }}
    >
      {(isMark ? [] : labels).map((label, at) => (
        <b
          key={label}
          aria-hidden={at > 0 || undefined}
          style={{ '--least': needs[at], '--most': needs[at - 1] ?? 10_000 } as CSSProperties}
        >
          {label}
        </b>
      ))}
    </span>
  );
}
