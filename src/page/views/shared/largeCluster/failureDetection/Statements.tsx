import type { DescribedGroup } from '../../../../charts/failureDetection/layoutAreas.ts';
import type { LargeCluster } from '../../../../charts/large/groupLargeCluster.ts';
import { formatInteger } from '../../../../../model/base/formatQuantity.ts';
import { useT } from '../../language/useT.ts';
import { selectNode } from '../../../../store/selection.ts';
import { LiveCanvas } from '../../live/LiveCanvas.tsx';
import { describeNodes } from '../describeGroup.ts';
import styles from './LargeClusterViews.module.css';
import { drawSwatch } from './drawAreas.ts';
import { formatStatement } from './formatStatement.ts';
import { useSession } from '../../../../store/session/context.ts';

interface StatementsProps {
  readonly cluster: LargeCluster;
  readonly group: DescribedGroup;
  /**
   * Expands this group of nodes with the same view, so that each of its nodes gets a separate row.
   */
  readonly onOpen: () => void;
  readonly isOpen?: boolean;
}

const NAMES_MAX = 3;

/**
 * Shows the size of a group of nodes with the same view, and statements that describe that view.
 * Clicking a node's name selects the node.
 */
export function Statements({ cluster, group, onOpen, isOpen }: StatementsProps) {
  const session = useSession();
  const t = useT();
  const count = group.nodes.length;
  const who =
    count <= NAMES_MAX
      ? describeNodes(t, cluster, group.nodes)
      : t('diagnosis.nodes', { count: formatInteger(count) });
  const isContent = group.statements.length === 0;
  return (
    <div className={styles.camp}>
      <button
        type="button"
        className={styles.who}
        aria-pressed={isOpen}
        title={t('gossip.openRows')}
        onClick={onOpen}
      >
        {t(isContent ? 'gossip.trust' : 'gossip.say', { who, count })}
      </button>
      {!isContent && (
        <ul>
          {group.statements.map((statement) => {
            const { verdict, scope, subjects } = statement;
            const isNamed = scope === 'named';
            const text = formatStatement(t, cluster, statement);
            return (
              <li key={`${verdict}/${isNamed ? subjects[0] : ''}`}>
                <LiveCanvas
                  className={styles.swatch}
                  stamp={() => ''}
                  draw={(surface) => drawSwatch(surface, verdict, isNamed)}
                />
                {isNamed ? (
                  <button type="button" onClick={() => selectNode(session, subjects[0] ?? null)}>
                    {text}
                  </button>
                ) : (
                  text
                )}
              </li>
            );
          })}
        </ul>
      )}
    </div>
  );
}
