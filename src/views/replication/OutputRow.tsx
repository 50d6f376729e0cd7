import { formatBytes } from '../../charts/formatQuantity.ts';
import { useT } from '../../i18n/useT.ts';
import type { StreamReplicaView } from '../../protocol/replication/StreamView.ts';
import styles from './StreamSection.module.css';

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
export function OutputRow({ follower: { outputBytes }, maxBytes, name }: OutputRowProps) {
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
