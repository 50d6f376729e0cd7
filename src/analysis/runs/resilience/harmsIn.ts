/** Compares the roles in a deployment with those that it had before a restart. */
import type { ServiceStatus } from '../../../simulator/engine/index.ts';
import { hasSlots, isSentinel } from '../../../model/protocol/deployment.ts';
import type { RestartProblem } from '../../../model/protocol/RestartReport.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { isFullyServed } from '../outcome.ts';
import type { Sandbox } from '../Sandbox.ts';
import { presentSetup } from '../PresentSetup.ts';

/** A container that its supervisor has restarted this often is in a crash loop. */
const CRASH_LOOP_RESTARTS = 3;

/** The nodes that are masters, replicas with a link, or Sentinels that name a running master. */
export function membersIn({ engine: { observers }, world }: Sandbox): ReadonlySet<NodeIndex> {
  const { masters, follows, states, unlinkedReplicas } = observers.serviceStatusOf(world);
  const views = observers.sentinelViews(world);
  const processes = observers.processSetups(world);
  const isMember = (node: NodeIndex): boolean =>
    isSentinel(processes[node])
      ? views.every((view) => view.node !== node || masters.includes(view.address))
      : masters.includes(node) || (follows[node] !== -1 && !unlinkedReplicas.includes(node));
  return new Set([...states.keys()].filter((node) => states[node] === 'up' && isMember(node)));
}

/** @param members the result of `membersIn` before the restart */
export function harmsIn(
  setup: RunSetup,
  before: Sandbox,
  members: ReadonlySet<NodeIndex>,
  now: Sandbox,
): readonly RestartProblem[] {
  const { observers } = now.engine;
  const { containers = [], rollouts = [] } = observers.supervisorView(now.world) ?? {};
  const earlier = observers.supervisorView(before.world)?.containers ?? [];
  const looping = containers.filter(
    ({ node, restarts }) => restarts - (earlier[node]?.restarts ?? 0) >= CRASH_LOOP_RESTARTS,
  );
  const back = membersIn(now);
  const [old, service] = [before, now].map(({ world }) => observers.serviceStatusOf(world));
  const harms: readonly RestartProblem[] = [
    { kind: 'restartLoop', nodes: looping.map(({ node }) => node) },
    {
      kind: 'restartSplitBrain',
      nodes: old && service ? rivalsIn(presentSetup(setup, now), old, service) : [],
    },
    { kind: 'noRejoin', nodes: [...members.difference(back)] },
    { kind: 'rolloutStuck', nodes: rollouts.at(-1)?.waitsFor ?? [] },
  ];
  return [
    ...(isFullyServed(observers.availability(now.world))
      ? []
      : [{ kind: 'restartOutage', nodes: [] } as const]),
    ...harms.filter(({ nodes }) => nodes.length > 0),
  ];
}

/** The masters of the shards that have more of them than before. A cluster resolves this by itself. */
function rivalsIn(
  setup: RunSetup,
  before: ServiceStatus,
  now: ServiceStatus,
): readonly NodeIndex[] {
  const countIn = ({ masters }: ServiceStatus, node: NodeIndex): number =>
    masters.filter((one) => setup.processes[one]?.shard === setup.processes[node]?.shard).length;
  return hasSlots(setup)
    ? []
    : now.masters.filter((node) => countIn(now, node) > Math.max(1, countIn(before, node)));
}
