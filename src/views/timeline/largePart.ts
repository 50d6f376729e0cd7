import { isLargeCluster } from '../../charts/large/isLargeCluster.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { lazyPart } from '../../ui/lazy.tsx';

const part = lazyPart(() => import('./largeTimeline.ts').then((all) => all.largeTimeline));

/**
 * Returns the timeline's large-cluster code, which is loaded on demand. Null for a small run or
 * until it has loaded.
 */
export function largePart({ nodeCount }: Pick<TimelineModel, 'nodeCount'>) {
  return isLargeCluster(nodeCount) ? part.now() : null;
}

export const fetchLargePart = part.fetch;
