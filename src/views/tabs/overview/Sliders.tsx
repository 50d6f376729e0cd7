import { formatShortTime } from '../../../charts/time/formatTime.ts';
import { useT } from '../../../i18n/useT.ts';
import { withWriteRate } from '../../../formats/setup/writeRate.ts';
import { giveInput, setWorkload } from '../../../store/actions.ts';
import { presentWorkload } from '../../../store/presentWorkload.ts';
import { isClusterRun, useRun } from '../../../store/run.ts';
import { hasReplicas } from '../../shared/runData/hasReplicas.ts';
import { useSummarized } from '../../shared/runData/useSummarized.ts';
import { Slider } from './Slider.tsx';
import styles from './Sliders.module.css';

const TIMEOUTS_MS = [200, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 15_000, 30_000];
const DELAYS_MS = [0, 10, 50, 100, 200, 500, 1_000, 2_000, 5_000];
const WRITE_RATES = [0, 1, 3, 10, 30, 150, 500, 1_500, 5_000];

/** The sliders that change the running simulation. A slider that does not apply is left out. */
export function Sliders() {
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const timeoutMs = useRun(({ summary }) => summary?.settings.timeoutMs ?? null);
  const delayUs = useRun(({ summary }) => summary?.settings.replicationDelayUs ?? 0);
  const writes = useRun(({ summary }) => summary?.settings.writesPerSecond ?? null);
  const canDelay = useSummarized(hasReplicas) === true;
  const timeout = isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds';
  return (
    <div className={styles.sliders}>
      {timeoutMs !== null && (
        <Slider
          name={t(isCluster ? 'overview.nodeTimeout' : 'overview.downAfter')}
          help={t(isCluster ? 'overview.nodeTimeoutHelp' : 'overview.downAfterHelp')}
          stops={TIMEOUTS_MS}
          value={timeoutMs}
          format={formatMs}
          apply={(ms) => giveInput({ type: 'setting.set', name: timeout, value: String(ms) })}
        />
      )}
      {canDelay && (
        <Slider
          name={t('overview.delay')}
          help={t('overview.delayHelp')}
          stops={DELAYS_MS}
          value={delayUs / 1_000}
          format={formatMs}
          apply={(ms) => giveInput({ type: 'replication.delay', delayUs: ms * 1_000 })}
        />
      )}
      {writes !== null && (
        <Slider
          name={t('overview.writeRate')}
          help={t('overview.writeRateHelp')}
          stops={WRITE_RATES}
          value={writes}
          format={(rate) => t('overview.perSecond', { rate: Number(rate.toPrecision(3)) })}
          apply={setWriteRate}
        />
      )}
    </div>
  );
}

function formatMs(ms: number): string {
  return formatShortTime(ms * 1_000);
}

async function setWriteRate(writes: number): Promise<boolean> {
  const workload = presentWorkload();
  return workload !== null && setWorkload(withWriteRate(workload, writes));
}
