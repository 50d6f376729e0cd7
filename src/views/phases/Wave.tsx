import { mastersThat } from '../../charts/large/slotShares.ts';
import type { ClusterStatus } from '../../charts/large/ClusterStatus.ts';
import type { WaveStats } from '../../charts/history/waveStats.ts';
import { useT } from '../../i18n/useT.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useRun } from '../../store/run.ts';
import { NameList } from '../large/NameList.tsx';
import styles from './PhasesView.module.css';
import { ActiveCauses } from './ActiveCauses.tsx';
import own from './Wave.module.css';
import { retryWords, stayWords, waveRows } from './waveWords.ts';

interface WaveProps {
  readonly wave: WaveStats;
  readonly status: ClusterStatus;
}

/**
 * Summarizes many simultaneous failovers: how many have completed each phase, the fastest and
 * slowest times, and which masters have not been replaced.
 */
export function Wave({ wave, status }: WaveProps) {
  const t = useT();
  const nameOf = useNameOf();
  const timeoutMs = useRun(
    ({ summary }) => summary?.failovers.findLast((one) => one.by === 'cluster')?.nodeTimeoutMs ?? 0,
  );
  const retry = useRun(({ summary }) =>
    retryWords(summary?.failovers ?? [], summary?.nowUs ?? 0, t),
  );
  const waiting = mastersThat('waits', status.shards);
  const stuck = wave.open.filter((master) => !waiting.includes(master)).length;
  const parts = {
    done: wave.replace.count + wave.returned,
    waiting: wave.open.length - stuck,
    stuck,
  };
  const outcome = parts.waiting > 0 ? 'running' : stuck > 0 ? 'stuck' : 'over';
  return (
    <section className={styles.view} aria-label={t('phases.title')}>
      <header className={styles.head}>
        <h2 className={styles.title}>{t('phases.title')}</h2>
        <span className={styles.which}>
          <strong>{t('phases.waveMasters', { count: wave.masters.length })}</strong>
          <span>{t(`phases.wave_${outcome}`)}</span>
        </span>
      </header>
      {/* This element is focusable so that keyboard users can scroll it. */}
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex */}
      <div className={styles.body} tabIndex={0}>
        <div className={own.bar} aria-hidden>
          {Object.entries(parts).map(
            ([part, count]) =>
              count > 0 && <i key={part} data-part={part} style={{ flexGrow: count }} />,
          )}
        </div>
        <table className={styles.table}>
          <tbody>
            {waveRows(wave, { status, timeoutMs, waiting: parts.waiting }, t).map((row) => (
              <tr key={row.name} className={own.row} title={row.hint}>
                <th scope="row">{row.name}</th>
                <td className={styles.number}>{row.figure}</td>
                <td className={own.note}>{row.note}</td>
              </tr>
            ))}
          </tbody>
        </table>
        {stayWords(status, nameOf, t).map(({ names, why }) => (
          <p key={why} className={styles.sentence}>
            <strong className={own.stays}>{names}</strong> {why}
          </p>
        ))}
        {retry !== '' && <p className={styles.sentence}>{retry}</p>}
        <NameList title={t('many.waits')} nodes={waiting} />
        <ActiveCauses />
      </div>
    </section>
  );
}
