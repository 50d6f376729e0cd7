import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import type { ClusterFailover } from '../../../../model/protocol/failover/Failover.ts';
import { useFailureSubject } from '../../../store/subject.ts';
import { useRun } from '../../../store/session/context.ts';

/** Returns the failover that the picture follows, or else the latest one, if several replicas could stand in it. */
export function useContestedFailover(): ClusterFailover | null {
  const subject = useFailureSubject();
  return useRun(({ summary }) => {
    const all = failoversOf(summary);
    const failover = all.findLast(({ master }) => master === subject) ?? all.at(-1);
    if (failover?.by !== 'cluster' || failover.race === undefined) return null;
    const { candidates, absent } = failover.race;
    return candidates.length + absent.length > 1 && failover.outcome !== 'returned'
      ? failover
      : null;
  });
}
