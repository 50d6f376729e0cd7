import type { ReactNode } from 'react';
import { isClusterRun } from '../../../store/run.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { RunMesh } from '../../picture/mesh/RunMesh.tsx';
import { useT } from '../../shared/language/useT.ts';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import styles from './Gossip.module.css';
import { LargeClusterViews } from './LargeClusterViews.tsx';
import { MeshSummary } from './MeshSummary.tsx';
import { useRun } from '../../../store/session/context.ts';

/** Answers "What do the nodes tell each other?" in a cluster. */
export function Gossip(): ReactNode {
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const isLarge = useIsLargeCluster();
  if (!isCluster) return <EmptyState>{t('inspector.noCluster')}</EmptyState>;
  if (isLarge) return <LargeClusterViews />;
  return (
    <section className={styles.tab} aria-label={t('gossip.tab')}>
      <RunMesh>
        <MeshSummary />
      </RunMesh>
    </section>
  );
}
