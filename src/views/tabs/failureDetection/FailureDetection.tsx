import { useEffect, useRef } from 'react';
import { useT } from '../../../i18n/useT.ts';
import { onFrame } from '../../../store/link/frameLoop.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { isClusterRun, useRun } from '../../../store/run.ts';
import { EmptyState } from '../../../ui/EmptyState.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { RingDrawing } from '../../picture/ring/RingDrawing.tsx';
import { BeliefLegend } from './BeliefLegend.tsx';
import { BeliefMatrix } from './BeliefMatrix.tsx';
import { beliefRows } from './beliefRows.ts';
import styles from './FailureDetection.module.css';
import { forgetBeliefs, sampleBeliefs, useBeliefTable } from './beliefTable.ts';
import { LargeClusterViews } from './LargeClusterViews.tsx';
import { Disputes } from './Disputes.tsx';

/** Shows each node's view of every other node, and where the views disagree. */
export function FailureDetection() {
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const isLarge = useIsLargeCluster();
  if (!isCluster) return <EmptyState>{t('inspector.noCluster')}</EmptyState>;
  return isLarge ? <LargeClusterViews /> : <PairByPair />;
}

/** The ring drawing beside the matrix. */
function PairByPair() {
  const t = useT();
  const generation = useRun((run) => run.generation);
  const nodeCount = useBeliefTable((table) => table?.nodeCount ?? 0);
  const nameOf = useNameOf();
  const chart = useRef<HTMLElement>(null);
  useEffect(() => onFrame(sampleBeliefs), []);
  useEffect(() => forgetBeliefs, [generation]);
  if (nodeCount === 0) return <EmptyState>{t('beliefs.waiting')}</EmptyState>;
  return (
    <div className={styles.beliefs}>
      <div className={styles.both}>
        <div className={styles.ring}>
          <RingDrawing />
        </div>
        <section ref={chart} className={styles.table} aria-label={t('beliefs.title')}>
          <div className={styles.head}>
            <h2>{t('beliefs.whoWhom')}</h2>
            <SaveChart
              name="beliefs"
              title={t('beliefs.title')}
              chart={chart}
              rows={() => beliefRows(nameOf)}
            />
          </div>
          <BeliefLegend />
          <Disputes />
          <BeliefMatrix />
        </section>
      </div>
    </div>
  );
}
