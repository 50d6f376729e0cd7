import { Check, CircleDashed, TriangleAlert } from 'lucide-react';
import { useSyncExternalStore } from 'react';
import { shownMs } from '../../charts/phases/failoverPhases.ts';
import type { FailoverPhase } from '../../charts/phases/phase.ts';
import { formatRange, groupDigits } from '../../charts/time/formatTime.ts';
import { useT } from '../../i18n/useT.ts';
import type { FailoverPhases } from '../../protocol/Summary.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { LiveCanvas } from '../../ui/LiveCanvas.tsx';
import { LiveText } from '../../ui/LiveText.tsx';
import styles from './PhasesView.module.css';
import { drawPhase } from './drawPhases.ts';
import type { LivePhases } from './livePhases.ts';
import { phaseHint } from './phaseHint.ts';
import { PHASE_WORDS } from '../labels/phaseWords.ts';

interface PhaseRowProps {
  readonly failover: FailoverPhases;
  /**
   * The failover phase as of the last React render. Between renders, its bar and duration label are
   * updated directly from `live`.
   */
  readonly phase: FailoverPhase;
  readonly live: () => LivePhases;
  readonly place: number;
  readonly hasBar: boolean;
}

export function PhaseRow({ failover, phase, live, place, hasBar }: PhaseRowProps) {
  const t = useT();
  const now = (): FailoverPhase => live().phases[place] ?? phase;
  // Poll whether the phase is within its expected range, because that can change without a
  // re-render as time advances or after a rewind.
  const verdict = useSyncExternalStore(onTick, () => verdictOf(now()));
  const stamp = (): string => {
    const { axis } = live();
    const { state, startUs, endUs } = now();
    return `${state}/${startUs}/${endUs}/${axis.scaleUs}/${axis.fromUs}`;
  };
  return (
    <tr title={phaseHint(failover, phase.name, t)}>
      <th scope="row">{t(PHASE_WORDS[phase.name])}</th>
      <td className={styles.bar}>
        {hasBar && (
          <LiveCanvas
            className={styles.canvas}
            subscribe={onFrame}
            stamp={stamp}
            draw={(surface) => drawPhase(surface, now(), live().axis)}
          />
        )}
      </td>
      <td className={styles.number}>
        <LiveText subscribe={onTick} read={() => tookText(now(), live().axis.fromUs, t)} />
      </td>
      <td className={styles.promise}>{promiseText(phase, t)}</td>
      <td className={styles.verdict}>
        <Verdict verdict={verdict} />
      </td>
    </tr>
  );
}

function tookText(phase: FailoverPhase, originUs: number, t: ReturnType<typeof useT>): string {
  if (phase.state === 'waiting') return t('phases.notYet');
  if (phase.state === 'never') return t('phases.never');
  const ms = shownMs(phase, originUs);
  return ms === 0 ? '< 1 ms' : `${groupDigits(ms)} ms`;
}

function verdictOf({ state, verdict }: FailoverPhase): FailoverPhase['verdict'] {
  return state === 'never' && verdict !== 'free' ? 'unknown' : verdict;
}

function Verdict({ verdict }: { readonly verdict: FailoverPhase['verdict'] }) {
  const t = useT();
  if (verdict === 'free') return null;
  const [Icon, word] = VERDICTS[verdict];
  return (
    <span title={t(word)}>
      <Icon size={13} aria-hidden />
      <span className="visually-hidden">{t(word)}</span>
    </span>
  );
}

const VERDICTS = {
  within: [Check, 'phases.verdictWithin'],
  early: [TriangleAlert, 'phases.verdictEarly'],
  late: [TriangleAlert, 'phases.verdictLate'],
  unknown: [CircleDashed, 'phases.verdictUnknown'],
} as const;

function promiseText(phase: FailoverPhase, t: ReturnType<typeof useT>): string {
  if (phase.verdict === 'free') return '';
  if (phase.expectedMaxUs === Infinity) return t('phases.onceHealed');
  return formatRange(phase.expectedMinUs, phase.expectedMaxUs);
}

function onTick(draw: (timeMs: number) => void): () => void {
  return onFrame((_frame, timeMs) => draw(timeMs));
}
