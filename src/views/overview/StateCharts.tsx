import { isSentinel } from '../../protocol/deployment.ts';
import { isClusterRun, useRun } from '../../store/run.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { useWithheld } from '../../store/lesson/useWithheld.ts';
import { useSummarized } from '../runData/useSummarized.ts';
import styles from '../chart/Chart.module.css';
import { CurrentMaster } from './CurrentMaster.tsx';
import { LastWritesChart } from './writes/LastWritesChart.tsx';
import { readLag } from './readLag.ts';
import { ReplicationLag } from './ReplicationLag.tsx';
import { SentinelMasters } from './SentinelMasters.tsx';
import { SlotOwnership } from './SlotOwnership.tsx';

/**
 * The Overview's state charts: slot ownership or the current master, depending on the deployment
 * mode, then replication lag and the last writes.
 */
export function StateCharts() {
  const isCluster = useRun(isClusterRun);
  const hasSentinels = useRun(({ summary }) => summary?.nodes.some(isSentinel) ?? false);
  const lag = useSummarized(readLag);
  const generation = useRun((run) => run.generation);
  const isInLesson = useLesson(isLessonOpen);
  const isAsking = useWithheld() === 'charts';
  const Ownership = isCluster ? SlotOwnership : hasSentinels ? SentinelMasters : CurrentMaster;
  return (
    <div className={styles.column}>
      <Ownership />
      {!isAsking && lag !== null && <ReplicationLag lag={lag} canSlow={!isInLesson} />}
      {!isAsking && lag?.hasReplicas === true && <LastWritesChart key={generation} />}
    </div>
  );
}
