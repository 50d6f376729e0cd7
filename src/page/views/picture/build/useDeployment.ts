import { useNodeFacts } from '../../../store/nodeFacts.ts';
import type { RunningDeployment } from '../../../store/operationChoices.ts';
import { deploymentNow } from '../../../store/operations.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/** Returns the open run's nodes, and renders again only when the choice of operations may change. */
export function useDeployment(): RunningDeployment | null {
  const session = useSession();
  useNodeFacts();
  useRun(({ summary }) => summary?.nodes);
  useRun(({ summary }) => summary?.slots);
  useRun(({ summary }) =>
    summary?.ownership.flatMap(({ claimants }) => claimants.map(({ standing }) => standing)).join(),
  );
  useRun(({ summary }) => summary?.riskyPromotions);
  useRun(({ summary }) => summary?.refusedRemovals);
  useRun(({ summary }) => summary?.sourceLimits);
  return deploymentNow(session);
}
