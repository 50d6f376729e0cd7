import { useState } from 'react';
import { formatShortTime } from '../../../model/base/formatTime.ts';
import { giveInput } from '../../store/actions.ts';
import { useCanPlot } from '../../store/manyRuns/useCanPlot.ts';
import { isClusterRun } from '../../store/run.ts';
import { closeTimeoutSlider, timeoutSliderStore } from '../../store/timeoutSlider.ts';
import { Popover } from '../../ui/Popover.tsx';
import { PlotButton } from '../shared/controls/PlotButton.tsx';
import { Slider } from '../shared/controls/Slider.tsx';
import { useT } from '../shared/language/useT.ts';
import { useRun, useSession } from '../../store/session/context.ts';
import styles from './Player.module.css';

const TIMEOUTS_MS = [200, 500, 1_000, 2_000, 3_000, 5_000, 10_000, 15_000, 30_000];

/** The slider of the timeout that decides the length of the detection phase, and the button of its plot. */
export function TimeoutPopover() {
  const session = useSession();
  const t = useT();
  const [opener] = useState(() => ({ current: timeoutSliderStore.get(session).opener }));
  const isCluster = useRun(isClusterRun);
  const timeoutMs = useRun(({ summary }) => summary?.settings.timeoutMs ?? null);
  const canPlot = useCanPlot('past');
  if (timeoutMs === null) return null;
  const setting = isCluster ? 'cluster-node-timeout' : 'down-after-milliseconds';
  const name = t(isCluster ? 'overview.nodeTimeout' : 'overview.downAfter');
  const help = t(isCluster ? 'overview.nodeTimeoutHelp' : 'overview.downAfterHelp');
  return (
    <Popover
      label={t('timeline.changeTimeout')}
      anchor={<span className={styles.anchor} />}
      side="top"
      opener={opener}
      className={styles.timeout}
      onClose={() => closeTimeoutSlider(session)}
    >
      <Slider
        {...{ name, help }}
        className={styles.slider}
        stops={TIMEOUTS_MS}
        value={timeoutMs}
        format={(ms) => formatShortTime(ms * 1_000)}
        apply={(ms) =>
          giveInput(session, { type: 'setting.set', name: setting, value: String(ms) })
        }
      >
        {canPlot && (
          <span role="presentation" onClick={() => closeTimeoutSlider(session)}>
            <PlotButton setting={setting} />
          </span>
        )}
      </Slider>
      <p>{help}</p>
    </Popover>
  );
}
