import { Eye, EyeOff, SquareTerminal } from 'lucide-react';
import { useT } from '../../shared/language/useT.ts';
import { isSentinel, holdsData } from '../../../../model/protocol/deployment.ts';
import { SERVER_LABELS } from '../../../../model/protocol/servers/serverNames.ts';
import { openViewOf, useViewedNode } from '../../../store/layout.ts';
import { roleOf, shapeOf, useFactsOf } from '../../../store/nodeFacts.ts';
import { shownServer } from '../../../store/nodeServers.ts';
import { openConsole } from '../../../store/console/openConsole.ts';
import { isClusterRun } from '../../../store/run.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { ShardSwatch } from '../../../ui/ShardSwatch.tsx';
import { markOf } from '../../shared/largeCluster/markOf.ts';
import { ACTUAL_STATE } from '../../../store/selection.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './InspectorHead.module.css';

/**
 * Shows the inspected node's name, with a switch to view the whole page from that node's
 * perspective.
 */
export function InspectorHead({
  node,
  groupSize,
}: {
  readonly node: number;
  readonly groupSize: number;
}) {
  const session = useSession();
  const t = useT();
  const card = useRun((run) => run.summary?.nodes[node]);
  const isCluster = useRun(isClusterRun);
  const facts = useFactsOf(node);
  const isNodeView = useViewedNode() === node;
  const server = useRun((run) => shownServer(run, node));
  if (!card) return null;
  const mark = markOf(session, card.originalShard);
  return (
    <header className={styles.head}>
      <ShardSwatch
        hue={mark.hue}
        pattern={mark.pattern}
        shape={shapeOf(facts)}
        isSquare={isSentinel(card)}
        size={16}
      />
      <h2>{card.name}</h2>
      <span className={styles.role}>{t(`stage.${roleOf(facts)}`)}</span>
      {server !== null && <span className={styles.role}>{SERVER_LABELS[server]}</span>}
      {groupSize > 1 && (
        <span className={styles.role} title={t('inspector.groupText')}>
          {t('inspector.groupTitle', { count: groupSize })}
        </span>
      )}
      <span className={styles.space} />
      <IconButton
        label={t('inspector.console', { name: card.name })}
        icon={<SquareTerminal size={16} />}
        onClick={() => openConsole(session, node)}
      />
      {isCluster && holdsData(card) && (
        <IconButton
          label={t(isNodeView ? 'inspector.lookNormally' : 'inspector.lookThrough')}
          icon={isNodeView ? <EyeOff size={16} /> : <Eye size={16} />}
          pressed={isNodeView}
          onClick={() => openViewOf(session, isNodeView ? ACTUAL_STATE : node)}
        />
      )}
    </header>
  );
}
