/** Puts Compose projects on one machine if they share a bridge network, which exists on only one Docker host. */
import { networksOf } from '../../../../model/formats/compose/serviceKeys.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { fact } from '../../texts/TextReading.ts';
import { isContainerAddress, masterHostsOf } from '../assemble/Directory.ts';
import { membersOf } from '../assemble/Member.ts';
import type { DeployedWorkload, BridgeNetwork, ResolvedFiles } from '../Workload.ts';
import { withConflicts } from './conflicts.ts';
import type { Stack } from './Stack.ts';

/** Returns the networks of a service that are or may be bridge networks. */
export function readBridges(service: Tree, stack: Stack): readonly BridgeNetwork[] {
  if (stack.isSwarm) return [];
  const mode = service.get('network_mode').peek;
  if (!/^(?:|host|bridge|none|default|.*:.*)$/.test(mode))
    return [{ name: mode, isExternal: true }];
  return networksOf(service).flatMap((key): readonly BridgeNetwork[] => {
    const network = stack.compose.root.get('networks').child(key);
    if (!/^(?:bridge)?$/.test(network.get('driver').peek)) return [];
    const isExternal = network.get('external').isMap || network.get('external').peek === 'true';
    const name = network.get('external.name').peek || network.get('name').peek;
    if (name !== '' || isExternal) return [{ name: name || key, isExternal }];
    return [{ name: `${stack.compose.name}_${key}`, suffix: `_${key}`, isExternal }];
  });
}

export function colocateProjects({ workloads, calls }: ResolvedFiles): ResolvedFiles {
  let all = withConflicts(workloads);
  for (const at of workloads.keys()) {
    const own = all[at] as DeployedWorkload;
    const others = all.filter(
      ({ scope, bridges }) => scope !== own.scope && bridges?.length && !own.conflicts?.has(scope),
    );
    const joined = others.find((other) => sharesNetwork(own, other, isJoined));
    const named = (other: DeployedWorkload): boolean =>
      sharesNetwork(own, other, mayBeSame) && refersTo(own, other, all);
    const other = joined ?? others.find(named);
    if (other === undefined) continue;
    const { machine, networks = [] } = other.pods[0] ?? {};
    const assumed = joined
      ? []
      : [fact('assumeSameDockerHost', { files: [own.scope, other.scope].toSorted().join(', ') })];
    all = all.map((one) => ({
      ...one,
      facts: one === own ? [...one.facts, ...assumed] : one.facts,
      pods: one.pods.map((pod) => ({
        ...pod,
        ...(pod.machine === own.pods[0]?.machine && { machine }),
        // Each project has keys of its own for a network.
        ...(one.scope === own.scope &&
          sharesNetwork(one, other, mayBeSame) && {
            networks: [...new Set([...(pod.networks ?? []), ...networks])],
          }),
      })),
    }));
  }
  return { workloads: all, calls };
}

function sharesNetwork(
  { bridges = [] }: DeployedWorkload,
  other: DeployedWorkload,
  isSame: (own: BridgeNetwork, other: BridgeNetwork) => boolean,
): boolean {
  return bridges.some((own) => other.bridges?.some((one) => isSame(own, one)));
}

/** One project creates the network, and the other joins it. */
function isJoined(own: BridgeNetwork, other: BridgeNetwork): boolean {
  return own.isExternal !== other.isExternal && own.name === other.name;
}

/** Each machine can have a network of one name, and `docker compose -p` can give a project another name. */
function mayBeSame({ name, isExternal }: BridgeNetwork, other: BridgeNetwork): boolean {
  return name === other.name || (isExternal && name.endsWith(other.suffix ?? '\n'));
}

/** Whether a workload names a master that it can reach only in a network of the other one. */
function refersTo(
  own: DeployedWorkload,
  other: DeployedWorkload,
  all: readonly DeployedWorkload[],
): boolean {
  const has = ({ pods }: DeployedWorkload, host: string): boolean =>
    pods.some(({ hostnames }) => hostnames.includes(host));
  return membersOf(own)
    .flatMap(masterHostsOf)
    .filter((host) => !all.some((one) => one.scope === own.scope && has(one, host)))
    .filter((host) => !own.pods[0]?.mappedHosts?.has(host))
    .some((host) => has(other, host) || isContainerAddress(host));
}
