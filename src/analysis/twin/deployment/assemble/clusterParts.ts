/** Decides whether the cluster nodes of several Compose projects or scripts, such as one for each machine, form one cluster. */
import { folderOf } from '../../../../model/base/paths.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import { areAlternatives } from '../compose/conflicts.ts';
import { problemAt } from '../problemAt.ts';
import { environmentOf } from '../stacks.ts';
import { statedAddressesOf } from './MachineAddresses.ts';
import type { Member } from './Member.ts';

/** The smallest cluster that can fail over, and the smallest that `redis-cli --cluster` creates. */
export const MASTERS_MIN = 3;

/** The nodes of one project. */
export type ClusterPart = readonly [Member, ...Member[]];

export interface JoinedParts {
  readonly nodes: readonly Member[];
  readonly facts: readonly Fact[];
}

export function joinParts(parts: readonly ClusterPart[]): readonly JoinedParts[] {
  const groups: ClusterPart[][] = [];
  for (const part of parts) {
    const group = groups.find((others) => others.every((other) => mayJoin(part, other)));
    if (group === undefined) groups.push([part]);
    else group.push(part);
  }
  return groups.map((group) => ({ nodes: group.flat(), facts: guessOf(group) }));
}

function mayJoin(a: ClusterPart, b: ClusterPart): boolean {
  const [{ workload: own, pod }, { workload: other, pod: otherPod }] = [a[0], b[0]];
  const isFragment = (part: ClusterPart): boolean =>
    part.length < 2 * MASTERS_MIN && /^(?:docker|host):/.test(part[0].pod.machine ?? '');
  return (
    own.scope !== other.scope &&
    [a, b].every(isFragment) &&
    (pod.machine === otherPod.machine || [a, b].every(isReachableFromOutside)) &&
    areNeighbours(own.scope, other.scope) &&
    environmentOf(own.scope) === environmentOf(other.scope) &&
    !areAlternatives(own, other)
  );
}

/** Whether two files are in one folder or in adjacent ones, or have the same path apart from one folder's name. */
function areNeighbours(a: string, b: string): boolean {
  const own = a.split('/');
  const other = b.split('/');
  const differences = own.filter((part, at) => part !== other[at]).length;
  return (
    folderOf(folderOf(a)) === folderOf(folderOf(b)) ||
    (own.length === other.length && differences === 1)
  );
}

/** A part that is too small for a cluster of its own must be meant for others, even if it announces no address. */
function isReachableFromOutside(part: ClusterPart): boolean {
  return part.every(
    (node) =>
      node.pod.hasHostNetwork ||
      (Boolean(node.pod.published?.size) &&
        (part.length < MASTERS_MIN || addressOf([node]) !== undefined)),
  );
}

function addressOf([node]: ClusterPart): string | undefined {
  return statedAddressesOf(node).find((host) => !node.pod.hostnames.includes(host));
}

/** Parts that could each be a cluster leave the question open, unless each states the address of another machine. */
function guessOf(parts: readonly ClusterPart[]): readonly Fact[] {
  const [first, second] = parts;
  if (first === undefined || second === undefined) return [];
  const files = parts.map(([{ workload }]) => workload.scope).join(', ');
  const addresses = new Set(parts.flatMap((part) => addressOf(part) ?? []));
  if (addresses.size === parts.length || parts.some(({ length }) => length < MASTERS_MIN))
    return [fact('assumeOneCluster', { files })];
  const { name, at } = first[0].workload;
  return [problemAt('warning', 'unknownCluster', name, at, { files })];
}
