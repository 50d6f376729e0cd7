/** Adds to a layout what the servers' own files and replies say about their addresses and state. */
import { withImpliedMarks, withReportedMarks } from '../texts/clusterNodes/openSlots.ts';
import type { Gathered } from '../texts/gather.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import { isIp } from '../texts/topology/ReportedAddress.ts';
import {
  membersOf,
  type KnownServer,
  type ReplicationFault,
} from '../texts/topology/ServerGroup.ts';
import type { TopologyPart } from '../texts/topology/TopologyPart.ts';
import type { TwinLayout } from './TwinLayout.ts';
import { isUnsynced, UNSYNCED_LOGIN } from './linkFaults.ts';
import {
  fileAddress,
  mapServers,
  LayoutMembers,
  type LayoutServer,
  type LayoutMember,
} from './LayoutMembers.ts';
import type { PlannedSettings } from './planSettings.ts';

/** Gives a master that is known only by its port or hostname the IP address in its own file. */
export function withBoundMasters(
  { mode, groups }: Pick<TwinLayout, 'mode' | 'groups'>,
  { settings, parts }: Gathered,
): TwinLayout['groups'] {
  const owners = [...new LayoutMembers({ mode, groups, nodes: null }, parts).ownersOf(settings)];
  return groups.map((group) => {
    const { master } = group;
    const hosts = owners.flatMap(([conf, { server }]) =>
      server === master ? (fileAddress(conf).host ?? []) : [],
    );
    const host = isIp(master.host ?? '') ? undefined : hosts.find(isIp);
    return host === undefined ? group : { ...group, master: { ...master, host } };
  });
}

export function planState(
  { config, layout: given }: PlannedSettings,
  { parts }: Gathered,
  assumed: Fact[],
): PlannedSettings {
  const marked = withOpenSlots(given, parts, assumed);
  const members = new LayoutMembers(marked, parts);
  const faults = linkFaultsOf(members, parts);
  const layout = mapServers(marked, (server) => {
    const linkFault = faults.get(server);
    if (linkFault === undefined) return {};
    const login = isUnsynced({ linkFault }) ? UNSYNCED_LOGIN : {};
    return { linkFault, config: { ...server.config, ...login } };
  });
  if (faults.values().some((linkFault) => isUnsynced({ linkFault })))
    assumed.push(fact('assumeUnsynced'));
  return { config, layout };
}

function withOpenSlots(
  layout: TwinLayout,
  parts: readonly TopologyPart[],
  assumed: Fact[],
): TwinLayout {
  if (layout.nodes === null) return layout;
  const reports = parts.map(({ ownLines = [] }) => ownLines);
  const reported = withReportedMarks(layout.nodes, reports);
  // `redis-cli --cluster check` asks every node, and mentions only those that have open slots.
  const isComplete = parts.some(({ kind }) => kind === 'clusterCheck');
  const reporting = new Set((isComplete ? reported : reports.flat()).map(({ id }) => id));
  const nodes = withImpliedMarks(reported, reporting);
  if (nodes.some((node, at) => node !== reported[at])) assumed.push(fact('assumeOtherMark'));
  return { ...layout, nodes };
}

function linkFaultsOf(
  members: LayoutMembers,
  parts: readonly TopologyPart[],
): ReadonlyMap<LayoutServer, ReplicationFault> {
  const unsynced = parts.flatMap((part) =>
    part.groups
      .flatMap(membersOf)
      .filter(isUnsynced)
      .flatMap((one) => (one.isSelf ? members.queried(part) : undefined) ?? members.at(one) ?? []),
  );
  const stale = parts.flatMap((part) => (part.hasStaleLogin && members.queried(part)) || []);
  const running = new Set(members.all.flatMap(({ server, isDown }) => (isDown ? [] : [server])));
  // The links to a master that is down are down too, but its replicas still have their data.
  const hasMaster = ({ master }: LayoutMember): boolean =>
    master !== undefined && running.has(master);
  const entries = (fault: ReplicationFault, found: readonly LayoutMember[]) =>
    found.flatMap(({ server, isDown }) => (isDown ? [] : [[server, fault] as const]));
  const merged = members.all.filter(({ server }) => isUnsynced(server));
  return new Map([
    ...entries('staleLogin', stale),
    ...entries('unlisted', unlistedReplicas(members, parts).filter(hasMaster)),
    ...entries('unsynced', [...unsynced, ...merged].filter(hasMaster)),
  ]);
}

/** Returns the replicas that the latest INFO of their master does not list. */
function unlistedReplicas(
  members: LayoutMembers,
  parts: readonly TopologyPart[],
): readonly LayoutMember[] {
  const lists = new Map<LayoutServer | undefined, readonly KnownServer[]>();
  for (const part of parts)
    for (const { master, replicas } of part.kind === 'info' ? part.groups : [])
      if (master.isSelf && replicas !== null) lists.set(members.queried(part)?.server, replicas);
  return members.all.filter((member) => {
    const listed = member.master && lists.get(member.master)?.map((one) => members.at(one));
    // A listed address that belongs to no known server may be another address of this replica.
    return (
      listed?.every((one) => one !== undefined && one !== member) === true &&
      isIp(member.host ?? '')
    );
  });
}
