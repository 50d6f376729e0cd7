/**
 * The rows of the failover timeline. CSS positions their bars from times in seconds, so that the
 * bars move without re-rendering.
 */
import type { CSSProperties } from 'react';
import { textEm } from '../../charts/textEm.ts';
import { useT } from '../../i18n/useT.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { LiveText } from '../../ui/LiveText.tsx';
import { hueOfShard } from '../chart/hueOf.ts';
import type { LaneRow, LaneSpan } from './laneRows.ts';
import { formatLength, type PhaseRow } from './phaseRows.ts';
import styles from './Rows.module.css';
import { knownUs } from './useTimeline.ts';

/** The padding around a label inside its bar. */
const PADDING_EM = 1.2;

export function period(fromUs: number, toUs: number): CSSProperties {
  const isOpen = toUs < 0 || toUs === Infinity;
  return {
    '--start': fromUs / 1e6,
    '--end': isOpen ? 'var(--known)' : toUs / 1e6,
  } as CSSProperties;
}

export function Phase({ row, originUs }: { readonly row: PhaseRow; readonly originUs: number }) {
  const t = useT();
  const { name, state, startUs, endUs, title, explanation, side, isLongest } = row;
  const running = (): string => formatLength({ startUs, endUs: knownUs() }, originUs);
  return (
    <li className={styles.row} data-phase={name} data-state={state}>
      <span className={styles.title}>
        <span>{title}</span>{' '}
        <span className={styles.length} data-longest={isLongest || undefined}>
          {state === 'running' && <LiveText subscribe={onTick} everyMs={50} read={running} />}
          {state === 'blocked' && t('failover.isBlocked')}
          {(state === 'waiting' || state === 'skipped') && '–'}
          {endUs >= 0 && formatLength(row, originUs)}
        </span>
        {isLongest && <span className="visually-hidden"> {t('failover.longest')}</span>}
      </span>
      <span className={styles.plot} style={period(startUs < 0 ? originUs : startUs, endUs)}>
        {startUs >= 0 && <i className={styles.bar} />}
        <span className={styles.explanation} data-side={side}>
          {explanation}
        </span>
      </span>
    </li>
  );
}

export function Lane({ row, isFirst }: { readonly row: LaneRow; readonly isFirst: boolean }) {
  return (
    <li className={styles.row} data-first={isFirst || undefined}>
      <span className={styles.title}>{row.title}</span>
      <span className={styles.plot} data-lane>
        {row.spans.map((span) => (
          <Span key={span.fromUs} span={span} />
        ))}
      </span>
    </li>
  );
}

function Span({ span }: { readonly span: LaneSpan }) {
  const { fromUs, toUs, look, labels, shard = -1 } = span;
  const needs = labels.map((label) => textEm(label, true) + PADDING_EM);
  return (
    <span
      className={styles.span}
      data-look={look}
      style={{ ...period(fromUs, toUs), ...hueOfShard(shard) }}
    >
      {labels.map((label, at) => (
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
