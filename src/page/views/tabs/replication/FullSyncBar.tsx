import { useSyncExternalStore } from 'react';
import { fullSyncCost } from '../../../charts/replication/fullSyncCost.ts';
import { formatBytes, formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatClock, formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type { SyncDetails } from '../../../../model/protocol/replication/CatchUpView.ts';
import type { FullSyncView } from '../../../../model/protocol/replication/StreamView.ts';
import { knownSeconds, onClientSeconds } from '../../../store/clientSeconds.ts';
import { CostRow } from './CostRow.tsx';
import { fullSyncWords } from './fullSyncWords.ts';
import { useBound, useRun, useSession } from '../../../store/session/context.ts';
import styles from './FullSyncBar.module.css';

interface FullSyncBarProps {
  readonly sync: FullSyncView;
  readonly details: SyncDetails;
  readonly name: string;
  readonly master: string;
}

/** The phases of a replica's full sync, with client throughput and latency on the same time axis. */
export function FullSyncBar({ sync, details, name, master }: FullSyncBarProps) {
  const session = useSession();
  const t = useT();
  const nowUs = useRun((run) => run.summary?.nowUs ?? 0);
  const seconds = useSyncExternalStore(useBound(onClientSeconds, session), () =>
    knownSeconds(session),
  );
  const { phases, ticks, answers, waits } = fullSyncCost(sync, nowUs, seconds);
  const facts = { master, name, forkUs: details.forkUs, outputBytes: details.outputBytes };
  const beside = (worst: string, before: string | undefined): string =>
    before === undefined ? worst : t('replication.costBeside', { worst, before });
  return (
    <div className={styles.sync}>
      <h3>
        {sync.onlineAtUs < 0
          ? t('replication.syncRunning', { name, at: formatClock(sync.askedAtUs) })
          : t('replication.syncFinished', { name, at: formatClock(sync.onlineAtUs) })}
      </h3>
      <ol className={styles.phases}>
        {phases.map(({ name: phase, lastsUs, isRunning }) => (
          <li key={phase} data-phase={phase} data-running={isRunning || undefined}>
            <i />
            {t(`replication.phase_${phase}`)} {formatDuration(lastsUs)}
          </li>
        ))}
      </ol>
      <dl className={styles.costs}>
        <dt>{t('replication.costPhases')}</dt>
        <dd className={styles.bar}>
          {phases.map(({ name: phase, left, width }) => (
            <span
              key={phase}
              data-phase={phase}
              style={{ left: `${left * 100}%`, width: `${width * 100}%` }}
            />
          ))}
          {ticks.map(({ left, second }) => (
            <small key={second} style={{ left: `${left * 100}%` }}>
              {second === 0 ? '0' : `+${second} s`}
            </small>
          ))}
        </dd>
        <dd className={styles.worst} />
        {answers !== null && (
          <CostRow
            name={t('replication.costAnswers')}
            row={answers}
            words={beside(
              formatInteger(answers.worst),
              answers.before === null ? undefined : formatInteger(answers.before.value),
            )}
          />
        )}
        {waits !== null && (
          <CostRow
            name={t('replication.costWaits')}
            row={waits}
            words={beside(
              formatDuration(waits.worst),
              waits.before === null ? undefined : formatDuration(waits.before.value),
            )}
          />
        )}
      </dl>
      <p>{fullSyncWords(sync, facts, t)}</p>
      <ReplicaBuffer sync={sync} name={name} master={master} />
    </div>
  );
}

/** Explains a full sync over two connections, and shows the replica's buffer while it fills. */
function ReplicaBuffer({ sync, name, master }: Omit<FullSyncBarProps, 'details'>) {
  const t = useT();
  if (sync.buffer === undefined) return null;
  const { bytes, limitBytes } = sync.buffer;
  const facts = { name, master, bytes: formatBytes(bytes), limit: formatBytes(limitBytes) };
  const size = t(limitBytes === 0 ? 'replication.copyBuffer' : 'replication.copyBufferOf', facts);
  return (
    <p>
      {t('replication.copyChannels', facts)} {sync.loadedAtUs < 0 && size}
    </p>
  );
}
