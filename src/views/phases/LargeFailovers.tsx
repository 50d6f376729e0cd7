import { useEffect, useState, type ReactNode } from 'react';
import { waveStats, type WaveStats } from '../../charts/history/waveStats.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { useRun } from '../../store/run.ts';
import { runClock } from '../../store/time/runClock.ts';
import { useSelection } from '../../store/selection.ts';
import { largeClusterHistory } from '../large/largeClusterHistory.ts';
import { useClusterStatus } from '../large/largeClusterNow.ts';
import { Wave } from './Wave.tsx';

const PERIOD_MS = 200;

interface LargeFailoversProps {
  /**
   * Renders the single-failover panel for one of the given masters, or for any master if the list
   * is empty.
   */
  readonly renderOne: (among: readonly number[]) => ReactNode;
}

/**
 * The failover panel of a large cluster. It shows the selected shard's failover if there is one.
 * Otherwise it shows a summary of simultaneous failovers or, as in a small run, a single failover.
 */
export function LargeFailovers({ renderOne }: LargeFailoversProps) {
  const wave = useWave();
  const status = useClusterStatus();
  const selected = useSelection((selection) => selection.node ?? -1);
  const shard = useRun(({ summary }) => summary?.shards[summary.nodes[selected]?.shard ?? -1]);
  const hasOwn = useRun(
    ({ summary }) =>
      summary?.failovers.some(({ master }) => shard?.nodes.includes(master)) ?? false,
  );
  if (hasOwn) return renderOne(shard?.nodes ?? []);
  if (wave === null || status === null || wave.masters.length < 2) return renderOne([]);
  return <Wave wave={wave} status={status} />;
}

/** Returns the statistics of the group of overlapping failovers at the displayed time. */
function useWave(): WaveStats | null {
  const [wave, setWave] = useState<WaveStats | null>(null);
  useEffect(() => {
    let [lastMs, shown] = [-Infinity, ''];
    return onTick((timeMs) => {
      const history = largeClusterHistory();
      if (timeMs - lastMs < PERIOD_MS) return;
      lastMs = timeMs;
      const figures = waveStats(history?.losses.waves ?? [], runClock().nowUs);
      const text = JSON.stringify(figures);
      if (text !== shown) setWave(figures);
      shown = text;
    });
  }, []);
  return wave;
}
