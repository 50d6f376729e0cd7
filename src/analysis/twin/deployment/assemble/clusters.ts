/** Decides which nodes form a cluster, and their roles. */
import { hasUnknownOutput } from '../../shell/Unknowns.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import { nearest } from '../Project.ts';
import { problemAt } from '../problemAt.ts';
import type { ClientCall } from '../Workload.ts';
import type { Roles, DeployedShard } from './TwinDeployment.ts';
import { Directory, targetOf } from './Directory.ts';
import { joinParts, MASTERS_MIN, type ClusterPart } from './clusterParts.ts';
import { machineOf } from './machines.ts';
import { isOfBitnami, NAMED_REPLICA, type Member } from './Member.ts';
import { folderOf } from '../../../../model/base/paths.ts';

const ROLE_WORDS =
  /[-_]?(?:(?:master|primary|leader|slave|replica|follower|node|shard)s?|\d+)|-[a-z]$/g;

interface Creation {
  readonly call: ClientCall;
  /** The listed nodes, or null if an address belongs to no known node. */
  readonly nodes: readonly Member[] | null;
  /** The number of listed addresses, or 0 if a command produces them. */
  readonly listed: number;
  /** NaN if a variable decides the number. */
  readonly replicas: number;
}

export function createsCluster({ args }: ClientCall): boolean {
  return args.includes('--cluster') && args.includes('create');
}

export function clustersOf(
  members: readonly Member[],
  calls: readonly ClientCall[],
): readonly Roles[] {
  const directory = new Directory(members);
  const creations = calls.filter(createsCluster).map((call) => creationOf(call, directory));
  const owners = new Map<Member | string, Creation>();
  for (const creation of creations)
    for (const node of creation.nodes ?? []) {
      if (!owners.has(node)) owners.set(node, creation);
      // The other nodes of a family join the first cluster that is created from it.
      if (!owners.has(familyOf(node))) owners.set(familyOf(node), creation);
    }
  const clusters = Map.groupBy(
    members,
    (member) => owners.get(member) ?? owners.get(familyOf(member)) ?? familyOf(member),
  );
  const open = creations.filter((one) => one.nodes === null);
  const addsReplicas = calls.some(({ args }) =>
    args.some((arg) => /^(?:--cluster-slave|--cluster-replica|--slave|replicate)$/i.test(arg)),
  );
  // A project that creates a cluster itself, from addresses that are not known, is a whole one.
  const createsOwn = (nodes: readonly Member[]): boolean =>
    nodes.length >= MASTERS_MIN &&
    open.some(
      ({ call, listed }) => call.scope === nodes[0]?.workload.scope && listed <= nodes.length,
    );
  const parts = [...clusters].flatMap(([key, nodes]) =>
    typeof key === 'string' && !createsOwn(nodes)
      ? [nodes as readonly Member[] as ClusterPart]
      : [],
  );
  const wholes = [...clusters.values()].filter(
    (nodes) => !parts.some((part) => part[0] === nodes[0]),
  );
  return [...wholes.map((nodes) => ({ nodes, facts: [] })), ...joinParts(parts)].map(
    ({ nodes, facts }) => {
      const first = nodes[0] as Member;
      const near = nearest(first.workload.at.file, open, ({ call }) => call.at.file);
      const creation =
        owners.get(first) ??
        owners.get(familyOf(first)) ??
        near.find(({ replicas }) => replicas >= 0) ??
        near[0];
      const roles = clusterOf(nodes, creation, addsReplicas);
      // A command that lists as many addresses as the parts have nodes answers the question.
      const guesses =
        creation?.listed === nodes.length
          ? facts.map(({ params }) => fact('assumeOneCluster', params))
          : facts;
      return { ...roles, facts: [...guesses, ...roles.facts] };
    },
  );
}

/** Workloads of several pods belong together only if their names differ in no more than a role or a number. */
function familyOf({ workload: { name, at, scope, release, pods } }: Member): string {
  if (pods[0]?.shard !== undefined) return [at.file, scope, release].join('\n');
  const stem = pods.length < MASTERS_MIN ? '' : name.replaceAll(ROLE_WORDS, '');
  return [
    pods.length >= 2 * MASTERS_MIN ? `${at.file} ${name}` : folderOf(at.file),
    scope,
    release,
    stem,
  ].join('\n');
}

function creationOf(call: ClientCall, directory: Directory): Creation {
  const { from: _sender, ...fromMachine } = call;
  const { args } = call;
  const option = args.findIndex((arg) => /^--(?:cluster-)?replicas$/.test(arg));
  const addresses = args.filter(
    (arg, index) => /^[^-].*:[^:]+$/.test(arg) && !/^-[au]$/.test(args[index - 1] ?? ''),
  );
  const nodes = new Set<Member>();
  for (const address of addresses) {
    const cut = address.lastIndexOf(':');
    const target = targetOf(address.slice(0, cut), address.slice(cut + 1));
    const found = [...directory.find(target, call), ...directory.find(target, fromMachine)].find(
      (one) => !nodes.has(one),
    );
    if (found !== undefined) nodes.add(found);
  }
  const listed =
    args.some(hasUnknownOutput) && nodes.size < addresses.length ? 0 : addresses.length;
  return {
    call,
    listed,
    nodes: listed > 1 && nodes.size === listed ? [...nodes] : null,
    replicas: option < 0 ? 0 : Number(args[option + 1]),
  };
}

function clusterOf(
  all: readonly Member[],
  creation: Creation | undefined,
  addsReplicas: boolean,
): Roles {
  const common = { isCluster: true, sentinels: [], spares: [], creation: creation?.call };
  if (all.every(({ pod }) => pod.shard !== undefined)) {
    const numbers = [...new Set(all.map(({ pod }) => pod.shard))];
    const shards = numbers.map(
      (number) => all.filter(({ pod }) => pod.shard === number) as [Member, ...Member[]],
    );
    return {
      ...common,
      shards: shards.map(([master, ...replicas]) => ({ master, replicas })),
      areRolesOpen: false,
      facts: [],
    };
  }
  const listed =
    creation?.nodes?.filter((node) => all.includes(node)) ??
    (creation && creation.listed > 1 ? all.slice(0, creation.listed) : all);
  // Bitnami's creator also runs a server, which never joins the cluster unless it is listed.
  const isCreator = (member: Member): boolean =>
    Boolean(creation?.nodes) &&
    isOfBitnami(member) &&
    [member.pod.name, ...member.pod.hostnames].includes(creation?.call.from ?? '');
  const others = all.filter((member) => !listed.includes(member) && !isCreator(member));
  const { masters, facts } = countMasters(
    listed,
    addsReplicas && others.length === 0 && creation?.listed === 0 ? undefined : creation,
  );
  const ordered = creation
    ? listed
    : listed.toSorted(
        (a, b) => Number(NAMED_REPLICA.test(a.label)) - Number(NAMED_REPLICA.test(b.label)),
      );
  const shards = withRoles(
    [...ordered, ...(addsReplicas ? others : [])],
    masters,
    listed.length,
    creation !== undefined,
  );
  return { ...common, shards, spares: addsReplicas ? [] : others, areRolesOpen: true, facts };
}

function countMasters(
  nodes: readonly Member[],
  creation: Creation | undefined,
): { masters: number; facts: readonly Fact[] } {
  const servers = nodes.length;
  const { name, at } = (nodes[0] as Member).workload;
  if (creation !== undefined && creation.replicas >= 0) {
    const masters = Math.floor(servers / (1 + creation.replicas));
    if (creation.listed > servers) {
      const params = { name, listed: creation.listed, servers };
      const partial = problemAt('warning', 'unknownClusterNodes', name, creation.call.at, params);
      return { masters: Math.max(1, masters), facts: [partial] };
    }
    const refused = problemAt('error', 'clusterTooSmall', name, creation.call.at, {
      servers,
      masters,
      replicas: creation.replicas,
    });
    return { masters: Math.max(1, masters), facts: masters < MASTERS_MIN ? [refused] : [] };
  }
  const named = nodes.filter(({ label }) => !NAMED_REPLICA.test(label)).length;
  const masters =
    named > 0 && named < servers
      ? named
      : servers >= 2 * MASTERS_MIN
        ? Math.floor(servers / 2)
        : servers;
  const params = { servers, masters, count: Math.floor(servers / masters) - 1 };
  return {
    masters,
    facts: [
      creation
        ? problemAt('warning', 'unknownReplicas', name, creation.call.at, params)
        : { ...fact('assumeClusterRoles', params), ...at },
    ],
  };
}

/**
 * Like redis-cli, spreads the masters over the machines, and gives each replica to a master on another machine.
 *
 * @param eligible the number of nodes at the start of the list that may be masters
 * @param isCreatedByCli whether the files show that redis-cli creates the cluster from those nodes
 */
function withRoles(
  nodes: readonly Member[],
  masters: number,
  eligible: number,
  isCreatedByCli: boolean,
): readonly DeployedShard[] {
  const machines = new Map(nodes.map((node) => [node, machineOf(node)]));
  const seen = new Map<string | undefined, number>();
  const rounds = nodes.slice(0, eligible).map((node) => {
    const round = seen.get(machines.get(node)) ?? 0;
    seen.set(machines.get(node), round + 1);
    return { node, round };
  });
  const chosen = rounds
    .toSorted((a, b) => a.round - b.round)
    .slice(0, masters)
    .map(({ node }) => node);
  const shards = chosen.map((master) => ({ master, replicas: [] as Member[] }));
  const listed = nodes.slice(0, eligible).filter((node) => !chosen.includes(node));
  const rest = [
    ...(isCreatedByCli ? inOrderOfCli(listed, masters) : listed),
    ...nodes.slice(eligible),
  ];
  for (let at = 0; rest.length > 0; at++) {
    const [own, next] = [at, at + 1].map((index) =>
      machines.get(chosen[index % masters] as Member),
    );
    const isApart = (node: Member): boolean => machines.get(node) !== own;
    // A node on the next master's machine is taken first, because it would be that master's worst replica.
    const index = [
      rest.findIndex((node) => isApart(node) && machines.get(node) === next),
      rest.findIndex(isApart),
    ].find((one) => one >= 0);
    shards[at % masters]?.replicas.push(...rest.splice(index ?? 0, 1));
  }
  return shards;
}

/**
 * Orders the replicas so that giving one to each master in turn pairs them as redis-cli does. It moves the
 * first replica to the end of its list, and gives each master consecutive replicas.
 */
function inOrderOfCli(replicas: readonly Member[], masters: number): readonly Member[] {
  const each = Math.floor(replicas.length / masters);
  const roundOf = (at: number): number => (at < each * masters ? at % each : each);
  return [...replicas.slice(1), ...replicas.slice(0, 1)]
    .map((node, at) => ({ node, round: roundOf(at) }))
    .toSorted((a, b) => a.round - b.round)
    .map(({ node }) => node);
}
