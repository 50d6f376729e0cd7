import { campOf, verdictAbout, VERDICTS } from '../../charts/beliefs/campsOf.ts';
import { useT } from '../../i18n/useT.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { selectNode, useSelection } from '../../store/selection.ts';
import { NameList } from '../crowd/NameList.tsx';
import { useFirstRows } from '../useFirstRows.tsx';
import { CampArea } from '../crowd/beliefs/CampArea.tsx';
import styles from '../crowd/beliefs/CrowdBeliefs.module.css';
import { spoken, type Disagreement } from '../crowd/beliefs/disagreement.ts';
import { formatStatement } from '../crowd/beliefs/formatStatement.ts';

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
  const t = useT();
  const nameOf = useNameOf();
  const isSelected = useSelection((selection) => selection.node === node);
  const { crowd, beliefs } = now;
  const row = spoken(campOf(beliefs, crowd.cards.length, [node]), crowd);
  const said = row.statements.map((one) => formatStatement(t, crowd, one));
  return (
    <li>
      <button type="button" aria-pressed={isSelected} onClick={() => selectNode(node)}>
        {nameOf(node)}
      </button>
      <CampArea now={now} row={row} className={styles.strip} />
      <span>{said.length > 0 ? said.join(' · ') : t('beliefs.nobody')}</span>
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
  const { crowd, beliefs, observers } = now;
  const { counts } = campOf(beliefs, crowd.cards.length, [node]);
  const isGone = !observers.includes(node);
  return (
    <section aria-label={name}>
      <h3>{t('beliefs.selected', { name })}</h3>
      {isGone ? (
        <p>{t('beliefs.cellDead', { observer: name })}</p>
      ) : (
        <SingleRows now={now} nodes={[node]} />
      )}
      {VERDICTS.map((verdict) => (
        <NameList
          key={verdict}
          title={t('beliefs.holds', { name, verdict: t(`beliefs.${verdict}`) })}
          nodes={[...crowd.cards.keys()].filter((subject) => counts[verdict][subject] === 1)}
        />
      ))}
      {VERDICTS.map((verdict) => (
        <NameList
          key={verdict}
          title={t('beliefs.heldBy', { name, verdict: t(`beliefs.${verdict}`) })}
          nodes={observers.filter(
            (one) => verdictAbout(beliefs, crowd.cards.length, one, node) === verdict,
          )}
        />
      ))}
    </section>
  );
}
