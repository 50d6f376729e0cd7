/** The state of the open run, in the form against which predictions are checked. */
import { isCurrent } from '../../../analysis/runs/headline/predictions.ts';
import type { Situation } from '../../../analysis/runs/headline/Situation.ts';
import { factsOfNow, useNodeFacts } from '../nodeFacts.ts';
import type { RunState } from '../run.ts';
import type { RunSession } from '../session/session.ts';
import { useRun, useSession } from '../session/context.ts';

export function situationNow(session: RunSession, { summary }: RunState): Situation | null {
  return summary === null ? null : { summary, nodes: factsOfNow(session) };
}

/** Whether the run has a diagnosis whose predictions apply to its present state. */
export function useIsDiagnosisCurrent(): boolean {
  const session = useSession();
  useNodeFacts();
  return useRun((run) => {
    const situation = situationNow(session, run);
    return run.diagnosis !== null && situation !== null && isCurrent(run.diagnosis, situation);
  });
}
