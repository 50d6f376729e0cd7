import { useEffect, useRef } from 'react';
import { atLastPsync } from '../../../charts/replication/atLastPsync.ts';
import { useT } from '../../../i18n/useT.ts';
import type { StreamReplicaView, FullSyncView } from '../../../protocol/replication/StreamView.ts';
import type { ShardSummary } from '../../../protocol/Summary.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useRun } from '../../../store/run.ts';
import { useSelection } from '../../../store/selection.ts';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { chooseStream } from './chooseStream.ts';
import { FullSyncBar } from './FullSyncBar.tsx';
import { OriginalBacklog, LargerBacklog } from './LargerBacklog.tsx';
import { RingMoments } from './RingMoments.tsx';
import styles from './StreamSection.module.css';
import { verdictWords } from './verdictWords.ts';
import { formatBytes } from '../../../charts/formatQuantity.ts';

interface StreamSectionProps {
  /**
   * The shard whose replication stream is shown. If absent, the stream of any shard may be shown.
   */
  readonly shard?: ShardSummary;
}

/** One master's replication stream: its backlog with each replica's offset, and the result of each replica's last PSYNC. */
export function StreamSection({ shard }: StreamSectionProps) {
  const t = useT();
  const streams = useRun((run) => run.summary?.streams);
  const nameOf = useNameOf();
  const nowUs = useRun((run) => run.summary?.nowUs ?? 0);
  const selected = useSelection((selection) => selection.node);
  const chart = useRef<HTMLElement>(null);
  useEffect(() => shard && subscribeToSections({ streamsOf: shard.index }), [shard]);
  const offered = streams?.filter(({ master }) => shard?.nodes.includes(master) ?? true) ?? [];
  const stream = chooseStream(offered, selected);
  if (stream === undefined) return null;
  const master = nameOf(stream.master);
  const evaluated = stream.replicas.filter(({ verdict }) => verdict !== null);
  const isNone = stream.secondOffset < 0;
  return (
    <section
      ref={chart}
      className={styles.stream}
      aria-label={t('replication.streamOf', { master })}
    >
      <SaveChart name="backlog" title={t('replication.streamOf', { master })} chart={chart} />
      <RingMoments stream={stream} past={atLastPsync(stream)} nameOf={nameOf} />
      <div className={styles.words}>
        <h2>{t('replication.streamOf', { master })}</h2>
        <p className={styles.ids}>
          {t('replication.history')} <code title={stream.replId}>{stream.replId.slice(0, 8)}…</code>
          {!isNone && (
            <>
              {' '}
              {t('replication.continues')}{' '}
              <code title={stream.replId2}>{stream.replId2.slice(0, 8)}…</code>{' '}
              {t('replication.upTo', { offset: stream.secondOffset })}
            </>
          )}
        </p>
        <ul className={styles.verdicts}>
          {evaluated.map(({ node, verdict, sync }) => (
            <li key={node} data-running={(sync !== null && sync.onlineAtUs < 0) || undefined}>
              {verdict !== null && verdictWords(verdict, nameOf(node), master, t)}
            </li>
          ))}
        </ul>
        {evaluated.map((follower) => (
          <LargerBacklog key={follower.node} follower={follower} name={nameOf(follower.node)} />
        ))}
        <OriginalBacklog />
        {stream.replicas.map((follower) => (
          <OutputRow
            key={follower.node}
            follower={follower}
            maxBytes={stream.outputMaxBytes}
            name={nameOf(follower.node)}
          />
        ))}
      </div>
      {latestSyncs(stream.replicas).map(
        (follower) =>
          follower.sync !== null &&
          isSyncShown(follower.sync, nowUs) && (
            <FullSyncBar
              key={follower.node}
              sync={follower.sync}
              follower={follower}
              stream={stream}
              name={nameOf(follower.node)}
              master={master}
            />
          ),
      )}
    </section>
  );
}

/**
 * Returns the replicas whose full sync should be shown: the replica with the latest full sync
 * first, then those whose earlier full syncs are still running.
 */
function latestSyncs(replicas: readonly StreamReplicaView[]): readonly StreamReplicaView[] {
  return replicas
    .toSorted((a, b) => (b.sync?.askedAtUs ?? 0) - (a.sync?.askedAtUs ?? 0))
    .filter(({ sync }, at) => at === 0 || (sync !== null && sync.onlineAtUs < 0));
}

/** A finished full sync stays on screen for this long. */
const SHOWN_US = 20_000_000;

function isSyncShown({ onlineAtUs }: FullSyncView, nowUs: number): boolean {
  return onlineAtUs < 0 || nowUs - onlineAtUs < SHOWN_US;
}

interface OutputRowProps {
  readonly follower: StreamReplicaView;
  /** The output buffer limit, or 0 for no limit. */
  readonly maxBytes: number;
  readonly name: string;
}

/**
 * Shows a replica's output buffer on the master, next to the limit at which the replica is
 * disconnected.
 */
function OutputRow({ follower: { outputBytes }, maxBytes, name }: OutputRowProps) {
  const t = useT();
  const share = maxBytes === 0 ? 0 : Math.min(1, outputBytes / maxBytes);
  const unsent = { name, bytes: formatBytes(outputBytes), limit: formatBytes(maxBytes) };
  return (
    <div className={styles.output}>
      <span>{t(maxBytes === 0 ? 'replication.unsentFree' : 'replication.unsent', unsent)}</span>
      {maxBytes > 0 && (
        <span className={styles.track} aria-hidden>
          <span style={{ width: `${share * 100}%` }} data-near={share > 0.8 || undefined} />
        </span>
      )}
    </div>
  );
}
