import { formatShortTime } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { giveInput } from '../../../store/actions.ts';
import { hasReplicas } from '../../shared/runData/hasReplicas.ts';
import { useSummarized } from '../../shared/runData/useSummarized.ts';
import { Slider } from '../../shared/controls/Slider.tsx';
import styles from './DelaySlider.module.css';
import { useCanPlot } from '../../../store/manyRuns/useCanPlot.ts';
import { onDemandComponent } from '../../../ui/lazy.tsx';
import { useRun, useSession } from '../../../store/session/context.ts';

const PlotButton = onDemandComponent(() =>
  import('../../shared/controls/PlotButton.tsx').then((part) => part.PlotButton),
);

const DELAYS_MS = [0, 10, 50, 100, 200, 500, 1_000, 2_000, 5_000];

/** Sets the delay of every replication link. A deployment without replicas has no such slider. */
export function DelaySlider() {
  const session = useSession();
  const t = useT();
  const delayUs = useRun(({ summary }) => summary?.settings.replicationDelayUs ?? 0);
  const canPlot = useCanPlot('past');
  if (useSummarized(hasReplicas) !== true) return null;
  return (
    <Slider
      className={styles.slider}
      name={t('overview.delay')}
      help={t('overview.delayHelp')}
      stops={DELAYS_MS}
      value={delayUs / 1_000}
      format={formatMs}
      apply={(ms) => giveInput(session, { type: 'replication.delay', delayUs: ms * 1_000 })}
    >
      {canPlot && delayUs > 0 && <PlotButton setting="replication-delay" />}
    </Slider>
  );
}

function formatMs(ms: number): string {
  return formatShortTime(ms * 1_000);
}
