/** Finds the Compose projects that cannot run on one machine, and those that replace each other. */
import { baseName, folderOf } from '../../../../model/base/paths.ts';
import { portOf } from '../../../../model/formats/compose/serviceKeys.ts';
import type { Tree } from '../../../../model/formats/yaml/Tree.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import { membersOf } from '../assemble/Member.ts';
import { environmentOf } from '../stacks.ts';
import type { DeployedWorkload } from '../Workload.ts';

/** The files that `docker compose up` reads without `-f`. */
export const DEFAULT_FILE = /^(?:docker-)?compose(\.override)?\.ya?ml$/;

/** A variable may have another value in each project, so a claim with one conflicts with nothing. */
export function claimsOf(service: Tree): readonly string[] {
  const ports = service.get('ports').items.map(portOf);
  return [
    service.get('container_name').peek,
    ...ports.map(({ ip, published }) => published && `${ip}:${published}`),
  ].filter((claim) => claim !== '' && !hasUnknown(claim));
}

export function withConflicts(workloads: readonly DeployedWorkload[]): readonly DeployedWorkload[] {
  const claimed = workloads.flatMap((workload) =>
    [...(workload.claims ?? []), ...hostPortsOf(workload)].map((claim) => ({
      claim,
      scope: workload.scope,
    })),
  );
  const conflicts = new Map<string, ReadonlySet<string>>();
  for (const same of Map.groupBy(claimed, ({ claim }) => claim).values()) {
    const scopes = new Set(same.map(({ scope }) => scope));
    for (const scope of scopes)
      conflicts.set(
        scope,
        scopes.difference(new Set([scope])).union(conflicts.get(scope) ?? new Set()),
      );
  }
  return workloads.map((one) => ({ ...one, conflicts: conflicts.get(one.scope) ?? new Set() }));
}

function hostPortsOf(workload: DeployedWorkload): readonly string[] {
  return membersOf(workload).flatMap(({ pod, port }) =>
    pod.hasHostNetwork && port !== null ? `:${port}` : [],
  );
}

/**
 * Whether two projects are never deployed together. The files of several machines have conflicts too, but they
 * belong to one environment, and none of them is the default file of the others' folder.
 */
export function areAlternatives(a: DeployedWorkload, b: DeployedWorkload): boolean {
  if (a.conflicts?.has(b.scope) !== true) return false;
  const hasDefault = [a, b].some(({ scope }) => DEFAULT_FILE.test(baseName(scope)));
  const isBeside = folderOf(a.scope) === folderOf(b.scope);
  return (isBeside && hasDefault) || environmentOf(a.scope) !== environmentOf(b.scope);
}
