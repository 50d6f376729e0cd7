import { useRef, useSyncExternalStore } from 'react';
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import {
  Detail,
  freeEmIn,
  phaseText,
  placePhaseLabels,
  type PhaseLabels,
} from '../../../charts/failover/placePhaseLabels.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { timeToPx, type TimeView } from '../../../charts/time/TimeView.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { useWidthEm } from '../../../ui/useSize.ts';
import styles from './PhaseLane.module.css';
import { formatLength, type PhaseRow } from './phaseRows.ts';
import rows from './Rows.module.css';
import { period } from './Rows.tsx';
import { TimeoutButton, type NamedTimeout } from './TimeoutButton.tsx';
import { useBound, useWorkspace } from '../../../store/session/context.ts';
import { onTick } from '../../../store/link/frameLoop.ts';

/** The marks with which the picture shows the events of these phases. */
const MARKS: Readonly<Record<string, string>> = {
  detect: 'suspicion',
  agree: 'failure',
  delay: 'noVote',
  vote: 'vote',
  elect: 'vote',
  promote: 'promotion',
  spread: 'promotion',
  switch: 'promotion',
};

interface PhaseLaneProps {
  readonly title: string;
  /** The phases in time order. `seq` is the event whose causes a click on the bar shows. */
  readonly phases: readonly (PhaseRow & { readonly seq?: number })[];
  /** Returns the visible range, and the time at which a running phase's bar ends. */
  readonly readRange: () => readonly [view: TimeView, knownUs: number];
  /** The name of the selected phase. */
  readonly selected?: string | null;
  /** Whether the row has only names and lengths, and no line above the bars. */
  readonly isBrief?: boolean;
  /** The timeout that the detection phase names, with a button that opens its slider. */
  readonly timeout?: NamedTimeout | null;
}

/** The phases of a failover in one row. A phase that is too short for its name has it above its bar. */
export function PhaseLane(props: PhaseLaneProps) {
  const { title, phases, selected, isBrief = false, timeout } = props;
  const t = useT();
  const plot = useRef<HTMLSpanElement>(null);
  const widthEm = useWidthEm(plot);
  const drawn = drawnPhases(phases).map((phase) => ({ phase, words: wordsOf(t, phase) }));
  const { inside, above, beside, upcoming, detectionFreeEm } = usePlacedLabels(
    props,
    drawn,
    widthEm,
  );
  const textOf = (at: number, detail: number = Detail.none, leftEm = 0) => {
    const { words, phase } = drawn[at] ?? {};
    if (words === undefined || detail === Detail.none) return null;
    const [bold, plain] = phaseText(words, detail);
    const style = { left: `${leftEm}em` };
    return (
      <span
        key={at}
        className={rows.hue}
        style={style}
        {...lookOf(phase?.name, isBrief)}
        aria-hidden
      >
        <b>{bold}</b>
        {plain}
      </span>
    );
  };
  return (
    <li
      className={`${rows.row} ${styles.phases}`}
      data-names={!isBrief || undefined}
      data-testid="phases"
    >
      <span className={rows.title}>{title}</span>
      <span
        ref={plot}
        className={`${rows.plot} ${styles.lane}`}
        style={period(0, lastEndUs(phases))}
      >
        {drawn.map(({ phase: { name, state, startUs, endUs, seq }, words }, at) => (
          <span
            key={`${name}/${startUs}`}
            className={`${rows.bar} ${rows.hue} ${styles.phase}`}
            style={period(startUs, endUs)}
            data-hue={name}
            data-phase={name}
            data-state={state}
            data-bar={name}
            data-times={`${startUs} ${endUs}`}
            data-tip={phaseText(words, Detail.explanation).join('')}
            data-seq={seq}
            data-selected={name === selected || undefined}
          >
            <span className="visually-hidden">
              {phaseText(words, Detail.explanation).join('')}{' '}
            </span>
            {textOf(at, inside[at])}
            {name === 'detect' && timeout && (
              <TimeoutButton timeout={timeout} freeEm={detectionFreeEm} />
            )}
          </span>
        ))}
        <span className={styles.beside}>
          {beside && textOf(beside.at, beside.detail)}
          {upcoming !== '' && <span aria-hidden>{upcoming}</span>}
        </span>
      </span>
      <span
        className={styles.above}
        data-wraps={above.some((one) => !('leftEm' in one)) || undefined}
      >
        {(isBrief ? [] : above).map(({ at, detail, leftEm }) => textOf(at, detail, leftEm))}
      </span>
    </li>
  );
}

interface DrawnPhase {
  readonly phase: PhaseRow;
  readonly words: ReturnType<typeof wordsOf>;
}

interface PlacedLabels extends PhaseLabels {
  /** The room in the detection's bar after its label. */
  readonly detectionFreeEm: number;
}

/** The labels are compared as text, so that the row renders only when one of them changes. */
function usePlacedLabels(
  { phases, readRange, selected, isBrief, timeout }: PhaseLaneProps,
  drawn: readonly DrawnPhase[],
  widthEm: number,
): PlacedLabels {
  const workspace = useWorkspace();
  const placed = useSyncExternalStore(useBound(onTick, workspace), () => {
    const [view, knownUs] = readRange();
    const emAt = (atUs: number): number =>
      Math.min(widthEm, Math.max(0, timeToPx(view, Math.min(atUs, knownUs), widthEm)));
    const boxes = drawn.map(({ phase: { name, startUs, endUs }, words }) => ({
      ...words,
      // The timeout's button takes the place of the detection's explanation.
      ...((isBrief || (timeout && name === 'detect' && name !== selected)) && {
        explanation: '',
      }),
      leftEm: emAt(startUs),
      rightEm: emAt(endUs < 0 ? knownUs : endUs),
      isOpen: endUs < 0,
      isSelected: !isBrief && name === selected,
      hasMark: !isBrief && name in MARKS,
    }));
    const labels = placePhaseLabels(boxes, widthEm, isBrief ? [] : laterNames(phases));
    const limit = (at: number, detail: number): number =>
      boxes[at]?.explanation === '' ? Math.min(detail, Detail.length) : detail;
    const at = drawn.findIndex(({ phase }) => phase.name === 'detect');
    const { beside, inside } = labels;
    return JSON.stringify({
      ...labels,
      inside: inside.map((detail, one) => limit(one, detail)),
      beside: beside && { ...beside, detail: limit(beside.at, beside.detail) },
      detectionFreeEm: boxes[at] ? Math.floor(freeEmIn(boxes[at], inside[at] ?? Detail.none)) : 0,
    });
  });
  return JSON.parse(placed) as PlacedLabels;
}

/**
 * Returns the phases that have begun, and a blocked phase that would have begun by now. Sentinel
 * reconfigures the other replicas in parallel, so that phase does not fit in one row.
 */
function drawnPhases<Phase extends PhaseRow>(phases: readonly Phase[]): readonly Phase[] {
  return phases
    .map((phase, at) =>
      phase.state === 'blocked' && phase.startUs < 0
        ? { ...phase, startUs: phases[at - 1]?.endUs ?? phase.originUs }
        : phase,
    )
    .filter(({ name, startUs }) => startUs >= 0 && name !== 'reconfigure');
}

/** A blocked failover may never reach its later phases, so they are listed only while one is running. */
function laterNames(phases: readonly PhaseRow[]): readonly string[] {
  const running = phases.findLastIndex(({ state }) => state === 'running');
  if (running < 0 || phases.some(({ state }) => state === 'blocked')) return [];
  return phases
    .filter(({ name, state }, at) => at > running && state === 'waiting' && name !== 'reconfigure')
    .map(({ title }) => title);
}

function lookOf(name: string | undefined, isBrief: boolean) {
  return { 'data-hue': name, 'data-mark': isBrief ? undefined : MARKS[name ?? ''] };
}

function lastEndUs(phases: readonly PhaseRow[]): number {
  return Math.max(0, ...drawnPhases(phases).map(({ endUs }) => (endUs < 0 ? Infinity : endUs)));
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
