/** The sections and rows of a large cluster's node list. */
import type { ReactNode } from 'react';
import { tintOf, type LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import { useT } from '../../shared/language/useT.ts';
import { isSentinel, nameAt } from '../../../../model/protocol/deployment.ts';
import { shapeOf, useFactsOf } from '../../../store/nodeFacts.ts';
import {
  hoverNode,
  selectClickedNode,
  selectGroup,
  useSelection,
} from '../../../store/selection.ts';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { useSession } from '../../../store/session/context.ts';
import styles from './LargeNodeList.module.css';
import list from './NodeList.module.css';

export type RowTone = 'failed' | 'vote' | 'suspect';

const ROWS_MAX = 5;

interface SectionProps {
  readonly title: string;
  readonly count?: number;
  readonly tone?: RowTone | undefined;
  readonly children: ReactNode;
}

export function Section({ title, count = 0, tone, children }: SectionProps) {
  return (
    <section className={styles.section}>
      <h3>
        {title} {count > 0 && <span data-tone={tone}>{count}</span>}
      </h3>
      {children}
    </section>
  );
}

interface NodesProps {
  readonly cluster: LargeCluster;
  readonly nodes: readonly number[];
  readonly noteOf: (node: number) => ReactNode;
  readonly tone?: RowTone;
  readonly rowsMax?: number;
}

/** Shows the first few nodes, with an option to select them all. */
export function NodeRows({ cluster, nodes, noteOf, tone, rowsMax = ROWS_MAX }: NodesProps) {
  const session = useSession();
  const t = useT();
  return (
    <>
      <ul className={tone === 'failed' ? undefined : styles.muted}>
        {nodes.slice(0, rowsMax).map((node) => (
          <Row key={node} cluster={cluster} node={node}>
            <span className={styles.note} data-tone={tone}>
              {noteOf(node)}
            </span>
          </Row>
        ))}
      </ul>
      {nodes.length > rowsMax && (
        <button type="button" className={styles.all} onClick={() => selectGroup(session, nodes)}>
          {t('large.selectAll', { count: nodes.length })}
        </button>
      )}
    </>
  );
}

interface RowProps {
  readonly cluster: LargeCluster;
  readonly node: number;
  readonly children: ReactNode;
}

function Row({ cluster, node, children }: RowProps) {
  const session = useSession();
  const facts = useFactsOf(node);
  const isSelected = useSelection((selection) => selection.group.includes(node));
  return (
    <li>
      <button
        type="button"
        className={`${list.node} ${styles.row}`}
        value={node}
        aria-pressed={isSelected}
        onClick={() => selectClickedNode(session, node)}
        onPointerEnter={() => hoverNode(session, node)}
        onPointerLeave={() => hoverNode(session, null)}
      >
        <ShardSwatch
          {...shardMark(tintOf(cluster, node))}
          shape={shapeOf(facts)}
          isSquare={isSentinel(cluster.cards[node])}
        />
        <span className={list.name}>{nameAt(cluster.cards, node)}</span> {children}
      </button>
    </li>
  );
}
