import { isLargeCluster } from '../../charts/crowd/isLargeCluster.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { lazyPart } from '../../ui/lazy.tsx';

const part = lazyPart(() => import('./crowdTimeline.ts').then((all) => all.crowdTimeline));

/**
 * Returns the timeline's large-cluster code, which is loaded on demand. Null for a small run or
 * until it has loaded.
 */
export function crowdPart({ nodeCount }: Pick<TimelineModel, 'nodeCount'>) {
  return isLargeCluster(nodeCount) ? part.now() : null;
}

export const fetchCrowdPart = part.fetch;
