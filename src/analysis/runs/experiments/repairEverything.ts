/** Ends the faults that are still active when an experiment's duration is over. */
import { pausedInstances } from '../../../model/protocol/ClientsSummary.ts';
import type { RunPlan } from '../../../model/protocol/Measuring.ts';
import type { TimedInput, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { undoNodeFaults } from '../undoNodeFaults.ts';
import type { Sandbox } from '../Sandbox.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';

/**
 * @param summary that of the sandbox as it is now
 * @returns the inputs that took effect, with which the run can be repeated
 */
export function repairEverything(
  sandbox: Sandbox,
  { setup, before }: RunPlan,
  script: readonly TimedInput[],
  summary: RunSummary,
): readonly TimedInput[] {
  const { states } = sandbox.engine.observers.serviceStatusOf(sandbox.world);
  const delay = before.findLast(({ input }) => input.type === 'replication.delay')?.input;
  const initial: readonly WorldInput[] = [
    { type: 'network.latency', latencyUs: setup.network.latencyUs },
    delay ?? { type: 'replication.delay', delayUs: 0 },
  ];
  const inputs: readonly WorldInput[] = [
    ...undoNodeFaults(summary, states, setup),
    ...(summary.faults.length > 0 ? [{ type: 'link.heal', fault: 'all' } as const] : []),
    ...states.flatMap((state, node) =>
      state === 'dead' ? ({ type: 'node.restart', node, files: 'kept' } as const) : [],
    ),
    ...pausedInstances(summary.clients).map(
      (instance) => ({ type: 'client.resume', instance }) as const,
    ),
    ...initial.filter(({ type }) => script.some(({ input }) => input.type === type)),
  ];
  return inputs.flatMap((input) => (sandbox.apply(input).ok ? { atUs: sandbox.nowUs, input } : []));
}
