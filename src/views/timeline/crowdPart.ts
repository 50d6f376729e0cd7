import { isCrowd } from '../../charts/crowd/isCrowd.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { laterPart } from '../../ui/later.tsx';

const part = laterPart(() => import('./crowdTimeline.ts').then((all) => all.crowdTimeline));

/**
 * Returns the timeline's large-cluster code, which is loaded on demand. Null for a small run or
 * until it has loaded.
 */
export function crowdPart({ nodeCount }: Pick<TimelineModel, 'nodeCount'>) {
  return isCrowd(nodeCount) ? part.now() : null;
}

export const fetchCrowdPart = part.fetch;
