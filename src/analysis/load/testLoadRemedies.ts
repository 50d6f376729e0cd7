/**
 * Tests the remedies for the workload's worst problem. Each runs on a new deployment with the
 * resulting topology, because a slot migration under heavy traffic is slow to simulate. A control
 * trial without a remedy must reproduce the problem, or no consequence is stated.
 */
import type { LoadEffect, LoadRemedy } from '../../protocol/LoadRemedy.ts';
import type { RunSetup, WorkloadSetup } from '../../protocol/RunSetup.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { configOf } from '../diagnosis/Scene.ts';
import type { Sandbox, Steps } from '../Sandbox.ts';
import { judgeLoadTrial, reproduces } from './judgeLoadTrial.ts';
import { runLoadTrial, startDeployment, type LoadTrial } from './loadTrial.ts';
import { proposeLoadRemedies, withOwnDirectives } from './proposeLoadRemedies.ts';
import { pausedInstances } from '../../protocol/ClientsSummary.ts';

/** Writing this many keys takes about two seconds for each remedy. */
const KEYS_MAX = 150_000;
const ORDER: readonly (LoadEffect['helps'] | undefined)[] = ['fully', 'partly', undefined, 'no'];

/** Returns the best remedy first. The list is empty while a fault is active, which a new deployment would lack. */
export function* testLoadRemedies(present: Sandbox): Steps<readonly LoadRemedy[]> {
  const { engine, world } = present;
  const summary = present.summarize();
  const [problem] = summary.load.problems;
  const { workload, keys, hasMoreKeys } = engine.observers.workloadData(world, KEYS_MAX);
  const setup = describeDeployment(present, summary, workload);
  if (problem === undefined || setup === null || workload.clients === 0) return [];
  // These problems depend on the present lag and latency, so their remedies are tested in a copy of the run.
  const isCopied = problem.kind === 'staleReads' || problem.kind === 'pool';
  const proposals = proposeLoadRemedies(problem, setup, summary);
  if (proposals.length === 0 || (!isCopied && hasFault(present, summary))) return [];
  const stored = problem.kind !== 'overload' || workload.traffic?.fillsOnMiss ? keys : [];
  function* runTrial(changed: RunSetup): Steps<LoadTrial> {
    const sandbox = isCopied ? present.fork() : yield* startDeployment(engine, changed, stored);
    return yield* runLoadTrial(sandbox, changed.workload);
  }
  const control = yield* runTrial(setup);
  const remedies: LoadRemedy[] = [];
  for (const { kind, inputs, setup: changed } of proposals) {
    const effect = reproduces(problem, control)
      ? judgeLoadTrial(problem, control, yield* runTrial(changed))
      : null;
    remedies.push({ kind, inputs, effect: effect?.kind === 'fits' && hasMoreKeys ? null : effect });
  }
  return remedies.toSorted(compareRemedies);
}

function compareRemedies({ effect: one }: LoadRemedy, { effect: other }: LoadRemedy): number {
  const order = ORDER.indexOf(one?.helps) - ORDER.indexOf(other?.helps);
  return order || (one?.helps === 'partly' ? (other?.after ?? 0) - (one.after ?? 0) : 0);
}

function hasFault(
  { engine, world }: Sandbox,
  { faults, nodeFaults, clients }: RunSummary,
): boolean {
  const { states } = engine.observers.serviceStatusOf(world);
  return (
    faults.length + nodeFaults.length + pausedInstances(clients).length > 0 ||
    states.some((state) => state !== 'up' && state !== 'removed')
  );
}

/** The present deployment as a setup, with the memory settings that CONFIG SET may have changed. */
function describeDeployment(
  { engine: { observers }, world }: Sandbox,
  { nodes, load }: RunSummary,
  workload: WorkloadSetup,
): RunSetup | null {
  const built = observers.builtSetup(world);
  if (built === null) return null;
  return withOwnDirectives({ ...built, workload, serverSize: load.serverSize }, (name) => {
    const config = configOf(
      nodes.findLastIndex((node) => node.name === name),
      { observers, world },
    );
    return Object.fromEntries(
      [...config].filter(([directive]) => /^maxmemory(-policy)?$/.test(directive)),
    );
  });
}
