import { hasShardColours, type LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { useT } from '../../shared/language/useT.ts';
import { useSelection } from '../../../store/selection.ts';
import styles from './Legend.module.css';

const ACTUAL_STATES = ['serves', 'copy', 'waits', 'out', 'replaced', 'stuck', 'candidate'] as const;
const BELIEFS = ['owner', 'fine', 'pfail', 'fail'] as const;
/**
 * Legend entries that are omitted on a phone, where each legend line takes the space of a row of
 * nodes.
 */
const RARE: readonly string[] = ['out', 'replaced', 'candidate', 'fine'];

/**
 * The legend for the node dots of a large cluster, either for the actual state or from one node's
 * point of view.
 */
export function Legend({ cluster }: { readonly cluster: LargeCluster }) {
  const t = useT();
  const isActualState = useSelection(({ seenBy }) => seenBy < 0);
  return (
    <ul className={styles.legend} aria-label={t('large.legend')}>
      {(isActualState ? ACTUAL_STATES : BELIEFS).map((look) => (
        <li key={look} data-rare={RARE.includes(look) || undefined}>
          <span className={styles.mark} data-look={look} aria-hidden />
          {t(`large.look_${look}`)}
        </li>
      ))}
      {(cluster.by !== 'none' || hasShardColours(cluster)) && (
        <li className={styles.note}>{t(`large.colour_${cluster.by}`)}</li>
      )}
    </ul>
  );
}
