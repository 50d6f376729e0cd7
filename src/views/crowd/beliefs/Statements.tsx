import type { DescribedCamp } from '../../../charts/beliefs/layoutAreas.ts';
import type { LargeCluster } from '../../../charts/crowd/groupCrowd.ts';
import { formatInteger } from '../../../charts/formatQuantity.ts';
import { useT } from '../../../i18n/useT.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { selectNode } from '../../../store/selection.ts';
import { LiveCanvas } from '../../../ui/LiveCanvas.tsx';
import { describeNodes } from '../describeGroup.ts';
import styles from './CrowdBeliefs.module.css';
import { drawSwatch } from './drawAreas.ts';
import { formatStatement } from './formatStatement.ts';

interface StatementsProps {
  readonly crowd: LargeCluster;
  readonly camp: DescribedCamp;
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
export function Statements({ crowd, camp, onOpen, isOpen }: StatementsProps) {
  const t = useT();
  const count = camp.nodes.length;
  const who =
    count <= NAMES_MAX
      ? describeNodes(t, crowd, camp.nodes)
      : t('proof.nodes', { count: formatInteger(count) });
  const isContent = camp.statements.length === 0;
  return (
    <div className={styles.camp}>
      <button
        type="button"
        className={styles.who}
        aria-pressed={isOpen}
        title={t('beliefs.openRows')}
        onClick={onOpen}
      >
        {t(isContent ? 'beliefs.trust' : 'beliefs.say', { who, count })}
      </button>
      {!isContent && (
        <ul>
          {camp.statements.map((statement) => {
            const { verdict, scope, subjects } = statement;
            const isNamed = scope === 'named';
            const text = formatStatement(t, crowd, statement);
            return (
              <li key={`${verdict}/${isNamed ? subjects[0] : ''}`}>
                <LiveCanvas
                  className={styles.swatch}
                  subscribe={onFrame}
                  stamp={() => ''}
                  draw={(surface) => drawSwatch(surface, verdict, isNamed)}
                />
                {isNamed ? (
                  <button type="button" onClick={() => selectNode(subjects[0] ?? null)}>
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
