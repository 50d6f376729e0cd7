import { useT } from '../../views/shared/language/useT.ts';
import { holdsData } from '../../../model/protocol/deployment.ts';
import { openViewOf, useViewedNode } from '../../store/layout.ts';
import { isClusterRun } from '../../store/run.ts';
import { NodeSelect } from '../../views/shared/controls/NodeSelect.tsx';
import { ACTUAL_STATE } from '../../store/selection.ts';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './SeenBy.module.css';

/** Selects the viewpoint: the actual state, or the cluster as one node sees it. */
export function SeenBy() {
  const session = useSession();
  const t = useT();
  const seenBy = useViewedNode();
  const isCluster = useRun(isClusterRun);
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  if (!isCluster) return null;
  return (
    <label className={styles.seen} data-eye={seenBy !== ACTUAL_STATE || undefined}>
      <span className={styles.word}>{t('app.seenBy')}</span>
      <NodeSelect
        className={styles.select}
        label={t('app.seenBy')}
        cards={cards.filter(holdsData)}
        node={seenBy}
        none={t('app.everyone')}
        onChoose={(node) => openViewOf(session, node)}
      />
    </label>
  );
}
