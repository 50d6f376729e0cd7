import { useSyncExternalStore } from 'react';
import { textEm } from '../../../model/base/textEm.ts';
import { timeToPx } from '../../charts/time/TimeView.ts';
import { useT } from '../shared/language/useT.ts';
import { useLayout } from '../../store/layout.ts';
import { formatLength, type PhaseRow } from './failover/phaseRows.ts';
import styles from './failover/Rows.module.css';
import { period } from './failover/Rows.tsx';
import { RunningLength } from './failover/RunningLength.tsx';
import { currentView, knownUs } from './camera.ts';
import { useSelectedBar } from './followCauses.ts';
import type { PhaseTrackRow } from './readTimeline.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useBound, useSession, useWorkspace } from '../../store/session/context.ts';
import { onTick } from '../../store/link/frameLoop.ts';

/** The space that an explanation needs around it. */
const GAPS_EM = 1;

interface PhaseTrackProps {
  readonly row: PhaseTrackRow;
  /** The width of the visible time range. */
  readonly widthEm: number;
}

/** One phase of the failover, with its duration and its explanation. */
export function PhaseTrack({ row, widthEm }: PhaseTrackProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const { name, state, startUs, endUs, title, explanation, expectedUs, seq, originUs } = row;
  const side = useSyncExternalStore(useBound(onTick, workspace), () =>
    sideOf(session, row, widthEm),
  );
  const isSelected = useSelectedBar() === name;
  const hasDetails = useLayout((layout) => layout.tracks.includes('details'));
  const text = <span className={styles.explanation}>{explanation}</span>;
  return (
    <li className={styles.row} data-phase={name} data-state={state} data-side={side}>
      <span className={styles.title}>
        <span>{title}</span>{' '}
        <span className={styles.length} data-longest={row.isLongest || undefined}>
          <PhaseLength row={row} />
        </span>
        {row.isLongest && <span className="visually-hidden"> {t('failover.longest')}</span>}
      </span>
      <span className={styles.plot} style={period(startUs < 0 ? originUs : startUs, endUs)}>
        {hasDetails && startUs >= 0 && expectedUs !== null && (
          <i
            className={styles.expected}
            style={period(startUs + expectedUs[0], startUs + expectedUs[1])}
          />
        )}
        {startUs >= 0 && (
          <i
            className={`${styles.bar} ${styles.hue}`}
            style={period(startUs, endUs)}
            data-hue={name}
            data-state={state}
            data-bar={name}
            data-times={`${startUs} ${endUs}`}
            data-tip={explanation}
            data-seq={seq}
            data-selected={isSelected || undefined}
          />
        )}
        {side !== 'below' && text}
      </span>
      {side === 'below' && text}
    </li>
  );
}

function PhaseLength({ row }: { readonly row: PhaseRow }) {
  const t = useT();
  const { state, startUs, endUs, originUs } = row;
  if (endUs >= 0) return formatLength(row, originUs);
  if (state !== 'running') return state === 'blocked' ? t('failover.isBlocked') : '–';
  return <RunningLength startUs={startUs} originUs={originUs} />;
}

/** Returns the first place, relative to its bar, at which a phase's explanation fits. */
function sideOf(
  session: RunSession,
  { startUs, endUs, explanation }: PhaseRow,
  widthEm: number,
): 'after' | 'before' | 'over' | 'below' {
  if (explanation === '' || widthEm === 0) return 'after';
  const view = currentView(session);
  const placeOf = (atUs: number): number =>
    Math.min(widthEm, Math.max(0, timeToPx(view, atUs, widthEm)));
  const left = placeOf(startUs);
  const right = placeOf(endUs < 0 ? knownUs(session) : endUs);
  const needEm = textEm(explanation) + GAPS_EM;
  if (widthEm - right >= needEm) return 'after';
  if (left >= needEm) return 'before';
  return widthEm - left >= needEm && right - left >= needEm / 2 ? 'over' : 'below';
}
