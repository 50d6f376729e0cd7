/** Sorts the workloads of all files into deployments, which are then checked separately. */
import { quoteArgument } from '../../../../model/base/splitWords.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import { checkedCount } from '../Project.ts';
import type { ClientCall, ResolvedFiles, DeployedWorkload } from '../Workload.ts';
import { MASTERS_MIN } from './clusterParts.ts';
import { clustersOf, createsCluster } from './clusters.ts';
import { sortSentinels } from './clusterSentinels.ts';
import { membersIn, workloadsIn, type TwinDeployment, type Roles } from './TwinDeployment.ts';
import { Directory, targetOf } from './Directory.ts';
import { enablesCluster, hasGap, isServer, membersOf, type Member } from './Member.ts';
import { replicationsOf } from './replication.ts';
import { folderOf, baseName } from '../../../../model/base/paths.ts';

/** Two deployments with one name are told apart by the first of these that differs. */
const QUALIFIERS: readonly ((one: TwinDeployment) => string)[] = [
  (one) => baseName(workloadsIn(one)[0]?.scope ?? ''),
  ({ at }) => baseName(folderOf(at.file)),
  ({ at }) => baseName(at.file),
  ({ at }) => at.file,
];

/** @param files the names of the files, in the order that decides which deployment is first */
export function deploymentsOf(
  { workloads, calls }: ResolvedFiles,
  files: readonly string[],
): readonly TwinDeployment[] {
  const members = withCalls(workloads.flatMap(membersOf), calls);
  // Without its configuration, a workload is taken for a cluster if its name says so.
  const isNamedCluster = ({ workload: { name, pods } }: Member): boolean =>
    /cluster/i.test(name) && pods.length >= MASTERS_MIN && members.every(isServer);
  const isNode = (member: Member): boolean =>
    isServer(member) &&
    (member.variants.some(enablesCluster) ||
      (hasGap(member) && (calls.some(createsCluster) || isNamedCluster(member))));
  const nodes = members.filter(isNode);
  const { others, factsByNode } = sortSentinels(members, new Set(nodes));
  const clusters = clustersOf(nodes, calls).map((roles) => ({
    ...roles,
    facts: [...roles.facts, ...membersIn(roles).flatMap((node) => factsByNode.get(node) ?? [])],
  }));
  const found = [...clusters, ...replicationsOf(others)];
  const all = found
    .map(named)
    .toSorted(
      (a, b) => files.indexOf(a.at.file) - files.indexOf(b.at.file) || a.at.line - b.at.line,
    );
  return all.map((one) => {
    checkedCount(membersIn(one).length, one.at);
    const same = all.filter(({ name }) => name === one.name);
    const qualifier = QUALIFIERS.find(
      (qualify) => new Set(same.map(qualify).filter(Boolean)).size === same.length,
    );
    return same.length === 1
      ? one
      : { ...one, name: `${one.name}@${qualifier?.(one) ?? same.indexOf(one) + 1}` };
  });
}

/** A deployment has the name of its release, the name that a cluster's workloads share, or that of its master. */
function named(roles: Roles): TwinDeployment {
  const workloads = workloadsIn(roles);
  const first = workloads[0] as DeployedWorkload;
  const [words = [], ...others] = workloads.map(({ name }) =>
    name.split(/(?=[-_:])|(?<=\D)(?=\d+$)/),
  );
  const shared = words.filter((_, at) =>
    others.every((other) => other.slice(0, at + 1).join('') === words.slice(0, at + 1).join('')),
  );
  const release = first.count === undefined ? first.release : undefined;
  return {
    ...roles,
    name: release ?? ((roles.isCluster && shared.join('').replace(/[-_:]$/, '')) || first.name),
    at: first.at,
  };
}

/** Applies the commands that configure a running server as if they were lines of its file. */
function withCalls(members: readonly Member[], calls: readonly ClientCall[]): readonly Member[] {
  const directory = new Directory(members);
  const changed = new Map<Member, Member['variants']>();
  for (const call of calls) {
    const { args, at, isCertain } = call;
    const start = args.findIndex((arg) => /^(?:replicaof|slaveof|sentinel|config)$/i.test(arg));
    const text = start < 0 ? null : directiveOf(args.slice(start));
    const optionOf = (flag: string): string | undefined =>
      args.slice(0, start).includes(flag) ? args[args.indexOf(flag) + 1] : undefined;
    const host = optionOf('-h') ?? 'localhost';
    if (text === null || hasUnknown(host)) continue;
    const found = directory.find(targetOf(host, optionOf('-p') ?? '6379'), call);
    const target = found.find((one) => isServer(one) !== text.startsWith('sentinel'));
    if (target === undefined) continue;
    const before = changed.get(target) ?? target.variants;
    const after = before.map((lines) => [...lines, { text, at }]);
    changed.set(target, isCertain ? after : [...after.slice(0, 1), ...before]);
  }
  return members.map((member) => ({ ...member, variants: changed.get(member) ?? member.variants }));
}

function directiveOf(words: readonly string[]): string | null {
  const [command = '', second = '', name = '', option = '', ...rest] = words.map(quoteArgument);
  const verb = `${command} ${second}`.toLowerCase();
  if (verb === 'config set') return `${name} ${option}`;
  if (verb === 'sentinel monitor') return ['sentinel monitor', name, option, ...rest].join(' ');
  if (verb === 'sentinel set')
    return option === 'quorum' ? null : `sentinel ${option} ${name} ${rest[0]}`;
  return /^(?:replicaof|slaveof) (?!no$)/.test(verb) ? `replicaof ${second} ${name}` : null;
}
