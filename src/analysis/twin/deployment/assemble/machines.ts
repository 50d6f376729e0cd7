/** Decides where the pods of a twin run, and which of them the files allow to run together. */
import type { Placement, Pod, Topology, DeployedWorkload } from '../Workload.ts';
import { membersIn, type Roles } from './TwinDeployment.ts';
import type { Member } from './Member.ts';

type Placed = Pick<Member, 'pod' | 'workload'>;

/** The twin has the best placement that the files allow, so a pod has a machine of its own if it can. */
export function machineOf({ pod, workload }: Placed): string {
  const hosts = workload.placement.allowed.get('hostname') ?? [];
  const listed = hosts.length === 0 ? undefined : hosts[workload.pods.indexOf(pod) % hosts.length];
  return pod.machine ?? listed ?? `pod:${pod.name}`;
}

/**
 * Returns the members that the files allow on one machine or in one zone, taking them in the given
 * order for as long as every rule holds.
 */
export function crowdOf(
  roles: Roles,
  topology: Topology,
  order: readonly Member[],
): readonly Member[] {
  const all = membersIn(roles);
  const pods = [...new Map(all.map(({ pod, workload }) => [pod, { pod, workload }])).values()];
  const perMachine = pods.map(
    ({ pod }) => pods.filter((one) => pod.machine && one.pod.machine === pod.machine).length,
  );
  // If the roles are open, any pods may be those that are known to share a machine.
  const capacity = roles.areRolesOpen && !perMachine.includes(0) ? Math.max(...perMachine) : null;
  const crowd: Placed[] = [];
  for (const next of new Set([...order, ...all])) {
    if (crowd.some(({ pod }) => pod === next.pod)) continue;
    const grown = [...crowd, next];
    const machines = new Set(grown.flatMap(({ pod }) => pod.machine ?? []));
    const fits =
      topology === 'zone' || (capacity === null ? machines.size < 2 : grown.length <= capacity);
    if (fits && hasCommonLabels(grown, topology) && keepsRules(grown, pods, topology))
      crowd.push(next);
  }
  const chosen = new Set(crowd.map(({ pod }) => pod));
  return all.filter(({ pod }) => chosen.has(pod));
}

function hasCommonLabels(crowd: readonly Placed[], topology: Topology): boolean {
  const placements = [...new Set(crowd.map(({ workload }) => workload.placement))];
  const keys =
    topology === 'zone' ? ['zone'] : placements.flatMap(({ allowed }) => [...allowed.keys()]);
  // If a label's values are only excluded, a machine with yet another value suits every pod.
  return keys.every((key) => {
    const values = placements.map(({ allowed }) => allowed.get(key)).find(Boolean);
    return values?.some((value) => placements.every((one) => permits(one, key, value))) ?? true;
  });
}

function permits({ allowed, excluded }: Placement, label: string, value: string): boolean {
  const banned = excluded?.get(label);
  if (banned === null || banned?.includes(value)) return false;
  return allowed.get(label)?.includes(value) ?? true;
}

/** A rule for zones also limits a machine, because a machine is in one zone. */
function keepsRules(crowd: readonly Placed[], all: readonly Placed[], topology: Topology): boolean {
  const count = (pods: readonly Placed[], selects: (other: Pod) => boolean): number =>
    pods.filter(({ pod }) => selects(pod)).length;
  const rulesOf = ({ placement }: DeployedWorkload) =>
    placement.rules.filter((rule) => topology === 'machine' || rule.topology === 'zone');
  // The pods of one workload and one shard have the same rules.
  const kinds = new Map(crowd.map((one) => [`${one.workload.name} ${one.pod.shard}`, one]));
  return kinds.values().every(({ pod: self, workload }) =>
    rulesOf(workload).every(({ selects, max }) => {
      const together = count(crowd, (other) => other === self || selects(self, other));
      return together === 1 || together <= max(count(all, (other) => selects(self, other)));
    }),
  );
}
