/**
 * Tests the remedies for the workload's worst problem. Each runs on a new deployment with the
 * resulting topology, because a slot migration under heavy traffic is slow to simulate. A control
 * trial without a remedy must reproduce the problem, or no consequence is stated.
 */
import type { Engine } from '../../../simulator/engine/Engine.ts';
import type { LoadEffect, LoadRemedy, LoadTestPlan } from '../../../model/protocol/LoadRemedy.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { Sandbox, Computation } from '../Sandbox.ts';
import { judgeLoadTrial, reproduces } from './judgeLoadTrial.ts';
import { runLoadTrial, startDeployment, type LoadTrial } from './loadTrial.ts';

const ORDER: readonly (LoadEffect['helps'] | undefined)[] = ['fully', 'partly', undefined, 'no'];

/**
 * Returns the best remedy first.
 *
 * @param present a copy of the open run, if the plan needs it
 */
export function* testLoadRemedies(
  engine: Engine,
  { problem, setup, proposals, keys, hasMoreKeys }: LoadTestPlan,
  present: Sandbox | null,
): Computation<readonly LoadRemedy[]> {
  function* measureLoad(changed: RunSetup): Computation<LoadTrial> {
    const sandbox = present?.fork() ?? (yield* startDeployment(engine, changed, keys));
    return yield* runLoadTrial(sandbox, changed.workload);
  }
  const control = yield* measureLoad(setup);
  const remedies: LoadRemedy[] = [];
  for (const { kind, inputs, setup: changed } of proposals) {
    const effect = reproduces(problem, control)
      ? judgeLoadTrial(problem, control, yield* measureLoad(changed))
      : null;
    remedies.push({ kind, inputs, effect: effect?.kind === 'fits' && hasMoreKeys ? null : effect });
  }
  return remedies.toSorted(compareRemedies);
}

function compareRemedies({ effect: one }: LoadRemedy, { effect: other }: LoadRemedy): number {
  const order = ORDER.indexOf(one?.helps) - ORDER.indexOf(other?.helps);
  return order || (one?.helps === 'partly' ? (other?.after ?? 0) - (one.after ?? 0) : 0);
}
