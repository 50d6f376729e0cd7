import {
  expectedTotalUs,
  shownMs,
  summedPhases,
  wholeEndUs,
} from '../../charts/phases/failoverPhases.ts';
import type { FailoverPhase } from '../../charts/phases/phase.ts';
import { formatRange, groupDigits } from '../../charts/time/formatTime.ts';
import { useT } from '../../i18n/useT.ts';
import type { FailoverPhases } from '../../protocol/Summary.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { LiveCanvas } from '../../ui/LiveCanvas.tsx';
import { LiveText } from '../../ui/LiveText.tsx';
import styles from './PhasesView.module.css';
import { drawTotal } from './drawPhases.ts';
import { keyOf, livePhases } from './livePhases.ts';
import { PhaseRow } from './PhaseRow.tsx';

/**
 * A table with a failover's total duration, followed by its phases on the same axis. Phases that
 * run in parallel can be far longer, so they get no bar.
 */
export function PhaseTable({ failover }: { readonly failover: FailoverPhases }) {
  const t = useT();
  const id = keyOf(failover);
  const live = () => livePhases(id);
  const { phases } = live();
  const summed = summedPhases(phases);
  const rowOf = (phase: FailoverPhase) => (
    <PhaseRow
      key={phase.name}
      failover={failover}
      phase={phase}
      live={live}
      place={phases.indexOf(phase)}
      hasBar={summed.includes(phase)}
    />
  );
  const [expectedMinUs, expectedMaxUs] = expectedTotalUs(failover);
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col" colSpan={2}>
            {t('phases.columnPhase')}
          </th>
          <th scope="col" className={styles.number}>
            {t('phases.columnTook')}
          </th>
          <th scope="col" colSpan={2} className={styles.promise}>
            {t('phases.columnPromise')}
          </th>
        </tr>
      </thead>
      <tbody>
        <tr className={styles.total} title={totalHint(failover, t)}>
          <th scope="row">{t('phases.total')}</th>
          <td className={styles.bar}>
            <LiveCanvas
              className={styles.canvas}
              subscribe={onFrame}
              stamp={() =>
                live()
                  .phases.map((one) => one.endUs)
                  .join('/')
              }
              draw={(surface) => {
                const now = live();
                drawTotal(surface, now.phases, now.axis);
              }}
            />
          </td>
          <td className={styles.number}>
            <LiveText subscribe={onTick} read={() => totalText(id) ?? t('phases.notYet')} />
          </td>
          <td className={styles.promise} colSpan={2}>
            {formatRange(expectedMinUs, expectedMaxUs)}
          </td>
        </tr>
        <NoteRow text={timeoutText(failover, t)} />
        {summed.map(rowOf)}
        {summed.length < phases.length && <NoteRow text={t('phases.inParallel')} />}
        {phases.filter((phase) => !summed.includes(phase)).map(rowOf)}
      </tbody>
    </table>
  );
}

function NoteRow({ text }: { readonly text: string }) {
  return (
    <tr>
      <td colSpan={5} className={styles.note}>
        {text}
      </td>
    </tr>
  );
}

function timeoutText(failover: FailoverPhases, t: ReturnType<typeof useT>): string {
  return failover.by === 'cluster'
    ? t('phases.nodeTimeout', { ms: String(failover.nodeTimeoutMs) })
    : t('phases.downAfter', { ms: String(failover.downAfterMs) });
}

function totalHint(failover: FailoverPhases, t: ReturnType<typeof useT>): string {
  if (failover.by === 'cluster')
    return t('phases.hintTotal', { timeout: `${failover.nodeTimeoutMs} ms` });
  return t('phases.hintSentinelTotal', { downAfter: `${failover.downAfterMs} ms` });
}

/**
 * Formats the total duration of the failover's phases so far, or returns null if the failover is
 * stuck before a phase that has not started.
 */
function totalText(id: string): string | null {
  const { phases, axis } = livePhases(id);
  const endUs = wholeEndUs(phases);
  if (endUs < 0) return null;
  return `${groupDigits(shownMs({ startUs: axis.fromUs, endUs }, axis.fromUs))} ms`;
}

function onTick(draw: (timeMs: number) => void): () => void {
  return onFrame((_frame, timeMs) => draw(timeMs));
}
