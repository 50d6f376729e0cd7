import { useRef, useSyncExternalStore } from 'react';
import { SECOND_US } from '../../../base/timeUnits.ts';
import {
  Detail,
  phaseText,
  placePhaseLabels,
  type PhaseLabel,
} from '../../../charts/failover/placePhaseLabels.ts';
import { formatDuration } from '../../../charts/time/formatTime.ts';
import { timeToPx, type TimeView } from '../../../charts/time/TimeView.ts';
import { useT, type T } from '../../../i18n/useT.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { useWidthEm } from '../../../ui/useSize.ts';
import styles from './PhaseLane.module.css';
import { formatLength, type PhaseRow } from './phaseRows.ts';
import rows from './Rows.module.css';
import { period } from './Rows.tsx';

interface PhaseLaneProps {
  readonly title: string;
  /** The phases in time order. `seq` is the event whose causes a click on the bar shows. */
  readonly phases: readonly (PhaseRow & { readonly seq?: number })[];
  /** Returns the visible range, and the time at which a running phase's bar ends. */
  readonly readRange: () => readonly [view: TimeView, knownUs: number];
  /** The name of the selected phase. */
  readonly selected?: string | null;
}

/** The phases of a failover in one row. A phase that is too short for its name has it after the bars. */
export function PhaseLane({ title, phases, readRange, selected }: PhaseLaneProps) {
  const t = useT();
  const plot = useRef<HTMLSpanElement>(null);
  const widthEm = useWidthEm(plot);
  const drawn = drawnPhases(phases).map((phase) => ({ phase, words: wordsOf(t, phase) }));
  // The labels are compared as text, so that the row renders only when one of them changes.
  const placed = useSyncExternalStore(onTick, () => {
    const [view, knownUs] = readRange();
    const emAt = (atUs: number): number =>
      Math.min(widthEm, Math.max(0, timeToPx(view, Math.min(atUs, knownUs), widthEm)));
    const boxes = drawn.map(({ phase: { name, startUs, endUs }, words }) => ({
      ...words,
      leftEm: emAt(startUs),
      rightEm: emAt(endUs < 0 ? knownUs : endUs),
      isPreferred: endUs < 0 || name === selected,
    }));
    return JSON.stringify(placePhaseLabels(boxes, widthEm));
  });
  const labels = JSON.parse(placed) as readonly PhaseLabel[];
  const textOf = (at: number, isBeside: boolean) => {
    const label = labels[at];
    const words = drawn[at]?.words;
    if (!label || !words || label.detail === Detail.none || label.isBeside !== isBeside)
      return null;
    const [bold, plain] = phaseText(words, label.detail);
    return (
      <span key={at} className={rows.hue} data-hue={drawn[at]?.phase.name} aria-hidden>
        <b>{bold}</b>
        {plain}
      </span>
    );
  };
  const lastUs = Math.max(
    0,
    ...drawn.map(({ phase }) => (phase.endUs < 0 ? Infinity : phase.endUs)),
  );
  return (
    <li className={rows.row} data-testid="phases">
      <span className={rows.title}>{title}</span>
      <span ref={plot} className={`${rows.plot} ${styles.lane}`} style={period(0, lastUs)}>
        {drawn.map(({ phase: { name, state, startUs, endUs, seq }, words }, at) => (
          <span
            key={`${name}/${startUs}`}
            className={`${rows.bar} ${rows.hue} ${styles.phase}`}
            style={period(startUs, endUs)}
            data-hue={name}
            data-phase={name}
            data-state={state}
            data-bar={name}
            data-tip={phaseText(words, Detail.explanation).join('')}
            data-seq={seq}
            data-selected={name === selected || undefined}
          >
            <span className="visually-hidden">
              {phaseText(words, Detail.explanation).join('')}{' '}
            </span>
            {textOf(at, false)}
          </span>
        ))}
        <span className={styles.beside}>{drawn.map((_, at) => textOf(at, true))}</span>
      </span>
    </li>
  );
}

/**
 * Returns the phases that have begun, and a blocked phase that would have begun by now. Sentinel
 * reconfigures the other replicas in parallel, so that phase does not fit in one row.
 */
export function drawnPhases<Phase extends PhaseRow>(phases: readonly Phase[]): readonly Phase[] {
  return phases
    .map((phase, at) =>
      phase.state === 'blocked' && phase.startUs < 0
        ? { ...phase, startUs: phases[at - 1]?.endUs ?? phase.originUs }
        : phase,
    )
    .filter(({ name, startUs }) => startUs >= 0 && name !== 'reconfigure');
}

function wordsOf(t: T, phase: PhaseRow) {
  return { name: phase.title, length: lengthOf(t, phase), explanation: phase.explanation };
}

/** A short phase has the same number of milliseconds as in the details. */
function lengthOf(t: T, phase: PhaseRow): string {
  const { state, startUs, endUs, originUs } = phase;
  if (endUs < 0) return state === 'blocked' ? `(${t('failover.isBlocked')})` : '';
  return endUs - startUs < SECOND_US
    ? formatLength(phase, originUs)
    : formatDuration(endUs - startUs);
}
