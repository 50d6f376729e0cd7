import { useIsNarrow } from '../../ui/useMedia.ts';
import { FaultPalette } from '../faults/FaultPalette.tsx';
import { Topology } from '../stage/Topology.tsx';
import { TopologyKey } from '../stage/TopologyKey.tsx';
import { useIsLargeCluster } from '../large/useIsLargeCluster.ts';
import { Sliders, StateCharts } from './charts.ts';
import styles from './Overview.module.css';

/**
 * The default view: the topology with its legend, fault buttons and sliders, next to the charts of
 * slot ownership, replication lag and the last writes.
 */
export function Overview() {
  const [isNarrow, isLarge] = [useIsNarrow(), useIsLargeCluster()];
  return (
    <div className={styles.overview}>
      <div className={styles.left}>
        <div className={styles.topology} data-large={isLarge || undefined}>
          <Topology />
        </div>
        {!isLarge && <TopologyKey />}
        <div className={styles.foot}>
          {!isNarrow && <FaultPalette />}
          <Sliders />
        </div>
      </div>
      <div className={styles.charts}>
        <StateCharts />
      </div>
    </div>
  );
}
