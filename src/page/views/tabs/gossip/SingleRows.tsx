import {
  observerGroupOf,
  verdictAbout,
  VERDICTS,
} from '../../../charts/failureDetection/groupObservers.ts';
import { useT } from '../../shared/language/useT.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { NameList } from '../../shared/largeCluster/NameList.tsx';
import { useFirstRows } from '../../shared/controls/useFirstRows.tsx';
import { GroupArea } from '../../shared/largeCluster/failureDetection/GroupArea.tsx';
import styles from '../../shared/largeCluster/failureDetection/LargeClusterViews.module.css';
import {
  withStatements,
  type Disagreement,
} from '../../shared/largeCluster/failureDetection/disagreement.ts';
import { formatStatement } from '../../shared/largeCluster/failureDetection/formatStatement.ts';
import { useSession } from '../../../store/session/context.ts';

const FIRST_ROWS = 8;

/** Shows how each of the given nodes sees the rest of the cluster, with one row per node. */
export function SingleRows({
  now,
  nodes,
}: {
  readonly now: Disagreement;
  readonly nodes: readonly number[];
}) {
  const { shown, more } = useFirstRows(nodes, FIRST_ROWS);
  return (
    <>
      <ul className={styles.rows}>
        {shown.map((node) => (
          <Row key={node} now={now} node={node} />
        ))}
      </ul>
      {more}
    </>
  );
}

interface NodeProps {
  readonly now: Disagreement;
  readonly node: number;
}

function Row({ now, node }: NodeProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const isSelected = useSelection((selection) => selection.node === node);
  const { cluster, beliefs } = now;
  const row = withStatements(observerGroupOf(beliefs, cluster.cards.length, [node]), cluster);
  const sentences = row.statements.map((one) => formatStatement(t, cluster, one));
  return (
    <li>
      <button type="button" aria-pressed={isSelected} onClick={() => selectNode(session, node)}>
        {nameOf(node)}
      </button>
      <GroupArea now={now} row={row} className={styles.strip} />
      <span>{sentences.length > 0 ? sentences.join(' · ') : t('gossip.suspectsNone')}</span>
    </li>
  );
}

/**
 * Lists by name the nodes that the given node has marked as failing, and the nodes that have marked
 * it as failing.
 */
export function OneNode({ now, node }: NodeProps) {
  const t = useT();
  const name = useNameOf()(node);
  const { cluster, beliefs, observers } = now;
  const { counts } = observerGroupOf(beliefs, cluster.cards.length, [node]);
  const isGone = !observers.includes(node);
  return (
    <BoardSection title={t('gossip.selected', { name })} isWide>
      {isGone ? (
        <p>{t('gossip.cellDead', { observer: name })}</p>
      ) : (
        <SingleRows now={now} nodes={[node]} />
      )}
      {VERDICTS.map((verdict) => (
        <NameList
          key={verdict}
          title={t('gossip.holds', { name, verdict: t(`gossip.${verdict}`) })}
          nodes={[...cluster.cards.keys()].filter((subject) => counts[verdict][subject] === 1)}
        />
      ))}
      {VERDICTS.map((verdict) => (
        <NameList
          key={verdict}
          title={t('gossip.heldBy', { name, verdict: t(`gossip.${verdict}`) })}
          nodes={observers.filter(
            (one) => verdictAbout(beliefs, cluster.cards.length, one, node) === verdict,
          )}
        />
      ))}
    </BoardSection>
  );
}
