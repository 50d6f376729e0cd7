import { useEffect, useState } from 'react';
import { findNodes, slotIn } from '../../../charts/large/findNodes.ts';
import type { LargeCluster } from '../../../charts/large/groupLargeCluster.ts';
import { useT } from '../../shared/language/useT.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { subscribeToSections } from '../../../store/link/subscriptions.ts';
import styles from './LargeNodeList.module.css';
import { NodeRows, Section } from './LargeRows.tsx';
import { useWorkspace } from '../../../store/session/context.ts';

const ROWS_MAX = 8;

/** Lists the nodes that match a search. */
export function Found({
  cluster,
  text,
}: {
  readonly cluster: LargeCluster;
  readonly text: string;
}) {
  const t = useT();
  const slot = cluster.isCluster ? slotIn(text) : -1;
  const owner = useOwner(slot);
  const nodes = findNodes(cluster.cards, text, { length: slot + 1, [slot]: owner });
  const noteOf = (node: number): string => {
    const { ip, port } = cluster.cards[node] ?? {};
    return node === owner ? t('large.ownsSlot', { slot }) : `${ip}:${port}`;
  };
  return (
    <div data-found>
      <Section title={t('large.found')} count={nodes.length}>
        {nodes.length === 0 && <p className={styles.none}>{t('large.notFound')}</p>}
        <NodeRows cluster={cluster} nodes={nodes} noteOf={noteOf} rowsMax={ROWS_MAX} />
      </Section>
    </div>
  );
}

/**
 * Returns a slot's owner, or -1 if the slot is unassigned or no slot is given. It requests slot
 * ownership data from the simulation only while a slot is given.
 */
function useOwner(slot: number): number {
  const workspace = useWorkspace();
  const [known, setKnown] = useState({ slot: -1, owner: -1 });
  const isSlot = slot >= 0;
  useEffect(
    () => (isSlot ? subscribeToSections(workspace, { slots: true }) : undefined),
    [workspace, isSlot],
  );
  useEffect(() => {
    let last = -1;
    return onFrame(workspace, (frame) => {
      const owner = frame?.slots[slot] ?? -1;
      if (owner !== last) setKnown({ slot, owner });
      last = owner;
    });
  }, [workspace, slot]);
  return known.slot === slot ? known.owner : -1;
}
