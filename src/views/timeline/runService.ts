/** The service of the open run's shards, for the timeline's client rows. */
import { serviceTracks, type ServiceTracks } from '../../charts/timeline/serviceTracks.ts';
import type { Access } from '../../protocol/Availability.ts';
import { runStore } from '../../store/run.ts';
import { memoizeLast } from '../large/largeClusterNow.ts';
import { latestSummary } from '../runData/latestSummary.ts';
import { traceModel } from './traceModel.ts';

export interface RunService extends ServiceTracks {
  readonly judgedBy: Access;
  /** Changes whenever the tracks may have changed. */
  readonly version: number;
}

const memoize = memoizeLast<RunService>();
let version = 0;

/** Returns null until a run is open. */
export function runService(): RunService | null {
  const { summary: current, setup } = runStore.getState();
  const model = traceModel();
  if (current === null || model === null) return null;
  const summary = latestSummary(current);
  const usedFromUs = (shard: number): number =>
    shard < (setup?.shards ?? 0) ? 0 : (model.shards[shard]?.firstSlotsUs ?? Infinity);
  return memoize([summary, model], () => ({
    ...serviceTracks(summary, usedFromUs),
    judgedBy: summary.availability.judgedBy,
    version: ++version,
  }));
}
