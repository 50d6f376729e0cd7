import { handoverPhases, waitedUs } from '../../charts/phases/handoverPhases.ts';
import { formatDuration } from '../../charts/time/formatTime.ts';
import { useT } from '../../i18n/useT.ts';
import type { ManualFailover } from '../../protocol/Summary.ts';
import { nameOf } from '../../store/nodeNames.ts';
import { runStore, useRun } from '../../store/run.ts';
import { describeTimeout } from '../../sentences/headline/failoverWords.ts';
import styles from './PhasesView.module.css';

const LABELS = {
  pause: 'phases.handoverPause',
  offsets: 'phases.handoverOffsets',
  vote: 'phases.handoverVote',
  switch: 'phases.handoverSwitch',
} as const;

/**
 * Shows the phases of the last manual failover as a table. A manual failover is so short that
 * numbers are more useful than bars.
 */
export function HandoverTable() {
  const t = useT();
  // Re-render only when a phase of the manual failover ends, not on every status update from the
  // simulation.
  useRun(({ summary }) => JSON.stringify(summary?.handovers ?? []));
  const { summary } = runStore.getState();
  return summary?.handovers.slice(-1).map((handover) => {
    const names = { master: nameOf(handover.master), replica: nameOf(handover.replica) };
    const us = waitedUs(handover);
    const timedOut = describeTimeout(handover, nameOf, t);
    return (
      <section key={handover.orderedAtUs} className={styles.handover}>
        <h3 className={styles.handoverTitle}>{t('phases.handover', names)}</h3>
        {['default', 'plain'].includes(handover.how) ? (
          <Phases handover={handover} />
        ) : (
          timedOut === '' && (
            <p>
              {handover.wonAtUs < 0
                ? t('phases.notYet')
                : t('phases.handoverForced', { ...names, how: handover.how.toUpperCase() })}
            </p>
          )
        )}
        {timedOut !== '' && <p>{timedOut}</p>}
        {us >= 0 && <p>{t('phases.handoverWaited', { ...names, time: formatDuration(us) })}</p>}
      </section>
    );
  });
}

function Phases({ handover }: { readonly handover: ManualFailover }) {
  const t = useT();
  const unfinished = handover.timedOut === undefined ? t('phases.notYet') : '–';
  return (
    <table className={styles.table}>
      <tbody>
        {handoverPhases(handover).map(({ name, tookUs }) => (
          <tr key={name}>
            <th scope="row">{t(LABELS[name])}</th>
            <td className={styles.number}>{tookUs < 0 ? unfinished : formatDuration(tookUs)}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
