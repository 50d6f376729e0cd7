import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import { useEffect, useState } from 'react';
import { waveStats, type WaveStats } from '../../../charts/history/waveStats.ts';
import { mastersThat } from '../../../charts/large/slotShares.ts';
import { useT } from '../../shared/language/useT.ts';
import { onTick } from '../../../store/link/frameLoop.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { runClock } from '../../../store/time/runClock.ts';
import { largeClusterHistory } from '../../shared/largeCluster/largeClusterHistory.ts';
import { useClusterStatus } from '../../shared/largeCluster/largeClusterNow.ts';
import { NameList } from '../../shared/largeCluster/NameList.tsx';
import styles from './Details.module.css';
import own from './Wave.module.css';
import { retryWords, stayWords, waveRows } from './waveWords.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';

const PERIOD_MS = 200;

/**
 * Summarizes many simultaneous failovers: how many have completed each phase, the fastest and
 * slowest times, and which masters have not been replaced.
 */
export function Wave() {
  const wave = useWave();
  const status = useClusterStatus();
  const t = useT();
  const nameOf = useNameOf();
  const timeoutMs = useRun(
    ({ summary }) =>
      failoversOf(summary).findLast((one) => one.by === 'cluster')?.nodeTimeoutMs ?? 0,
  );
  const retry = useRun(({ summary }) => retryWords(failoversOf(summary), summary?.nowUs ?? 0, t));
  if (wave === null || status === null || wave.masters.length < 2) return null;
  const waiting = mastersThat('waits', status.shards);
  const stuck = wave.open.filter((master) => !waiting.includes(master)).length;
  const parts = {
    done: wave.replace.count + wave.returned,
    waiting: wave.open.length - stuck,
    stuck,
  };
  const outcome = parts.waiting > 0 ? 'running' : stuck > 0 ? 'stuck' : 'over';
  return (
    <div className={styles.part}>
      <div className={styles.head}>
        <h3>{t('phases.waveMasters', { count: wave.masters.length })}</h3>
        <span>{t(`phases.wave_${outcome}`)}</span>
      </div>
      <div className={own.bar} aria-hidden>
        {Object.entries(parts).map(
          ([part, count]) =>
            count > 0 && <i key={part} data-part={part} style={{ flexGrow: count }} />,
        )}
      </div>
      <table className={`${styles.table} ${own.table}`}>
        <tbody>
          {waveRows(wave, { status, timeoutMs, waiting: parts.waiting }, t).map((row) => (
            <tr key={row.name} title={row.hint}>
              <th scope="row">{row.name}</th>
              <td>{row.figure}</td>
              <td>{row.note}</td>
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
    </div>
  );
}

/** Returns the statistics of the group of overlapping failovers at the displayed time. */
function useWave(): WaveStats | null {
  const session = useSession();
  const workspace = useWorkspace();
  const [wave, setWave] = useState<WaveStats | null>(null);
  useEffect(() => {
    let lastMs = -Infinity;
    let shown = '';
    return onTick(workspace, (timeMs) => {
      const history = largeClusterHistory(session);
      if (timeMs - lastMs < PERIOD_MS) return;
      lastMs = timeMs;
      const figures = waveStats(history?.losses.waves ?? [], runClock(session).nowUs);
      const text = JSON.stringify(figures);
      if (text !== shown) setWave(figures);
      shown = text;
    });
  }, [workspace, session]);
  return wave;
}
