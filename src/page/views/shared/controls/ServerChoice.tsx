/** Lets a tab that describes one Redis server work whether or not a node is selected. */
import { useMemo } from 'react';
import { useT } from '../language/useT.ts';
import { holdsData, isRemoved } from '../../../../model/protocol/deployment.ts';
import { isRunningMaster, useNodeFacts } from '../../../store/nodeFacts.ts';
import { selectNode, useSelection } from '../../../store/selection.ts';
import { NodeSelect } from './NodeSelect.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './ServerChoice.module.css';

/**
 * Returns the selected node or, if no master or replica is selected, the first running master.
 * Returns null if the run has no Redis server.
 */
export function useShownServer(): number | null {
  const servers = useServers();
  const facts = useNodeFacts();
  const selected = useSelection((selection) => selection.node);
  const shown =
    servers.find(({ index }) => index === selected) ??
    servers.find(({ index }) => isRunningMaster(facts[index]) && !facts[index]?.isRemoved) ??
    servers[0];
  return shown?.index ?? null;
}

export function ServerChoice({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const label = t('stage.shownNode');
  return (
    <div className={styles.choice}>
      <span aria-hidden>{label}</span>
      <NodeSelect
        label={label}
        cards={useServers()}
        node={node}
        onChoose={(node) => selectNode(session, node)}
      />
    </div>
  );
}

function useServers() {
  const cards = useRun((run) => run.summary?.nodes);
  return useMemo(() => cards?.filter((card) => holdsData(card) && !isRemoved(card)) ?? [], [cards]);
}
