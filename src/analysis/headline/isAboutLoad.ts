import type { OutageReason } from '../../protocol/Availability.ts';
import type { LoadProblem } from '../../protocol/Load.ts';
import type { RunSummary } from '../../protocol/Summary.ts';

type Facts = Pick<RunSummary, 'load' | 'availability' | 'failovers'>;

/** Whether the workload causes a problem, and no failover or unrelated outage takes priority. */
export function isAboutLoad({ load, availability, failovers }: Facts): boolean {
  const { problems } = load;
  if (problems.length === 0 || failovers.some(({ waitingFor }) => waitingFor !== null))
    return false;
  const { outages, reads, writes } = availability;
  const phases = outages.flatMap((outage) => (outage.isOver ? [] : outage.phases.slice(-1)));
  return [...reads, ...writes, ...phases].every(({ reason }) =>
    problems.some(({ kind }) => SYMPTOMS[kind].includes(reason)),
  );
}

const SYMPTOMS: Readonly<Record<LoadProblem['kind'], readonly OutageReason[]>> = {
  overload: ['slowReplies', 'clientErrors'],
  slow: ['busy', 'slowReplies', 'clientErrors'],
  full: ['outOfMemory', 'clientErrors'],
  evicting: [],
  staleReads: [],
};
