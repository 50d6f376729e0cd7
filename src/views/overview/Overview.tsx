import { useIsNarrow } from '../../ui/useMedia.ts';
import { FaultPalette } from '../faults/FaultPalette.tsx';
import { Topology } from '../stage/Topology.tsx';
import { TopologyKey } from '../stage/TopologyKey.tsx';
import { useIsLargeCluster } from '../large/useIsLargeCluster.ts';
import { Sliders, StateCharts } from './charts.ts';
import styles from './Overview.module.css';
import { challengeOf, useLesson } from '../../store/lesson/lesson.ts';

/**
 * The default view: the topology with its legend, fault buttons and sliders, next to the charts of
 * slot ownership, replication lag and the last writes.
 */
export function Overview() {
  const [isNarrow, isLarge] = [useIsNarrow(), useIsLargeCluster()];
  const isInChallenge = useLesson(challengeOf) !== undefined;
  return (
    <div className={styles.overview}>
      <div className={styles.left}>
        <div className={styles.topology} data-large={isLarge || undefined}>
          <Topology />
        </div>
        {!isLarge && <TopologyKey />}
        <div className={styles.foot}>
          {!isNarrow && <FaultPalette />}
          {!isInChallenge && <Sliders />}
        </div>
      </div>
      <div className={styles.charts}>
        <StateCharts />
      </div>
    </div>
  );
}
