import { isSentinel } from '../../protocol/deployment.ts';
import { isClusterRun, useRun } from '../../store/run.ts';
import styles from '../chart/Chart.module.css';
import { CurrentMaster } from './CurrentMaster.tsx';
import { ReplicationLag } from './ReplicationLag.tsx';
import { SentinelMasters } from './SentinelMasters.tsx';
import { SlotOwnership } from './SlotOwnership.tsx';

/**
 * The Overview's state charts: slot ownership or the current master, depending on the deployment
 * mode, and replication lag.
 */
export function StateCharts() {
  const isCluster = useRun(isClusterRun);
  const hasSentinels = useRun(({ summary }) => summary?.nodes.some(isSentinel) ?? false);
  const Ownership = isCluster ? SlotOwnership : hasSentinels ? SentinelMasters : CurrentMaster;
  return (
    <div className={styles.column}>
      <Ownership />
      <ReplicationLag />
    </div>
  );
}
