/**
 * The start dialog's thumbnails. They repeat the adjacent text, so they are hidden from screen
 * readers.
 */
import type { CSSProperties } from 'react';
import { MINIATURE_WIDTH, type Miniature } from '../../../protocol/Miniature.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import { useT } from '../../../i18n/useT.ts';
import { isSentinel } from '../../../protocol/deployment.ts';
import type { ProcessSetup } from '../../../protocol/RunSetup.ts';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import styles from './Pictures.module.css';

function placed(from: number, to = from, shard = 0): CSSProperties {
  const percent = (place: number): string => `${(place * 100) / MINIATURE_WIDTH}%`;
  const hue = `var(--shard-${shardMark(shard).hue})`;
  return { left: percent(from), width: percent(to - from), ['--hue' as string]: hue };
}

interface TimelineThumbnailProps {
  readonly miniature: Miniature;
  /** Whether to draw the small thumbnail, which omits the node names. */
  readonly isSmall?: boolean;
}

/**
 * A thumbnail of the timeline: which node was master, when clients were served, and when writes
 * were lost.
 */
export function TimelineThumbnail({ miniature, isSmall = false }: TimelineThumbnailProps) {
  const { lanes, servedFrom, failing, unsafe = [], disturbed, losses } = miniature;
  return (
    <span className={styles.time} data-small={isSmall || undefined} aria-hidden>
      {disturbed.map(([from, to]) => (
        <span key={from} className={styles.behind}>
          <i data-look="disturbed" style={placed(from, to)} />
        </span>
      ))}
      {lanes.map(({ name, spans, arrivals }) => (
        <span key={name} className={styles.lane} data-name={isSmall ? undefined : name}>
          {spans.map(([from, to, look, shard]) => (
            <i key={`${from}-${to}-${look}`} data-look={look} style={placed(from, to, shard)} />
          ))}
          {arrivals.map((at) => (
            <i key={at} data-look="arrival" style={placed(at)} />
          ))}
        </span>
      ))}
      <span className={styles.lane}>
        {servedFrom !== null && (
          <i data-look="served" style={placed(servedFrom, MINIATURE_WIDTH)} />
        )}
        {unsafe.map(([from, to]) => (
          <i key={from} data-look="unsafe" style={placed(from, to)} />
        ))}
        {failing.map(([from, to]) => (
          <i key={from} data-look="failing" style={placed(from, to)} />
        ))}
        {losses.map((at) => (
          <i key={at} data-look="lost" style={placed(at)} />
        ))}
      </span>
    </span>
  );
}

/**
 * Maximum number of shards that the thumbnail draws as rows. More shards are drawn as columns of
 * small dots, of which only the first `COLUMNS_MAX` are shown.
 */
const ROWS_MAX = 3;
const COLUMNS_MAX = 50;

/** A thumbnail of the deployment: each master with its replicas, and the Sentinels. */
export function NodesThumbnail({ nodes }: { readonly nodes: readonly ProcessSetup[] }) {
  const shards = [...new Set(nodes.map(({ shard }) => shard))].slice(0, COLUMNS_MAX);
  const isDense = shards.length > ROWS_MAX;
  const size = isDense ? Math.max(4, Math.min(13, Math.floor(160 / shards.length))) : 18;
  return (
    <span className={styles.nodes} data-dense={isDense || undefined} aria-hidden>
      {shards.map((shard) => (
        <span key={shard} data-tied={(shard >= 0 && !isDense) || undefined}>
          {nodes
            .filter((node) => node.shard === shard)
            .map((node, at) => (
              <ShardSwatch
                key={node.name}
                {...shardMark(shard)}
                shape={at === 0 && shard >= 0 ? 'disc' : 'ring'}
                isSquare={isSentinel(node)}
                size={size}
              />
            ))}
        </span>
      ))}
    </span>
  );
}

const EXPLAINED = ['master', 'replica', 'served', 'failing', 'lost'] as const;

export function Legend() {
  const t = useT();
  return (
    <span className={styles.legend} aria-hidden>
      {EXPLAINED.map((look) => (
        <span key={look}>
          <span className={styles.lane}>
            <i
              data-look={look}
              style={look === 'lost' ? placed(MINIATURE_WIDTH * 0.8) : placed(0, MINIATURE_WIDTH)}
            />
          </span>
          {t(`start.look_${look}`)}
        </span>
      ))}
    </span>
  );
}
