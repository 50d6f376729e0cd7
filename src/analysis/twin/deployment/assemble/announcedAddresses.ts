/**
 * Checks the address that each member announces. The nodes of a twin always reach each other, so an
 * address that the files do not lead back to its member is reported.
 */
import { BUS_PORT_OFFSET } from '../../../../model/protocol/busPort.ts';
import { hostOfIp } from '../../shell/programs.ts';
import { hasUnknown } from '../../shell/Unknowns.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import { isIp } from '../../texts/topology/ReportedAddress.ts';
import { problemAt } from '../problemAt.ts';
import type { DirectiveLine } from '../Workload.ts';
import { membersIn, type TwinDeployment } from './TwinDeployment.ts';
import { addressIn, isOwnHost } from './Directory.ts';
import {
  isGap,
  isServer,
  lineOf,
  replicaofIn,
  valueOf,
  wordsOf,
  type Chosen,
  type Member,
} from './Member.ts';

/** Matches `$IP`, `<ip>`, `{{ip}}`, `%IP%`, `@IP@` and `__IP__`, none of which can be an address. */
const PLACEHOLDER = /[$<{%@]|^__\w+__$/;

interface Announcement {
  readonly member: Member;
  readonly line: DirectiveLine;
  readonly host: string;
  /** Each announced port, with the port on which the member listens. */
  readonly ports: readonly (readonly [number, number])[];
}

export function announcedAddresses(deployment: TwinDeployment, chosen: Chosen): readonly Fact[] {
  if (!deployment.isCluster && deployment.sentinels.length === 0) return [];
  const members = membersIn(deployment);
  const isolated = new Set(members.flatMap(({ pod }) => (pod.hasHostNetwork ? [] : [pod])));
  const names = new Set(members.flatMap(({ pod }) => pod.hostnames));
  const all = members.flatMap(
    (member) => announcementOf(member, chosen.get(member) ?? [], deployment.isCluster, names) ?? [],
  );
  const addressOf = ({ host, ports }: Announcement): string => `${host}:${ports[0]?.[0]}`;
  const owners = new Map(all.map((one) => [addressOf(one), one.member.process]));
  return all.flatMap((one) => {
    const { member, line, host } = one;
    const { name } = member.workload;
    const words = wordsOf(line);
    const params = { name, directive: words.slice(0, -1).join(' '), value: words.at(-1) ?? '' };
    if (PLACEHOLDER.test(host))
      return [problemAt('error', 'announcesPlaceholder', name, line.at, params)];
    if (isolated.size < 2 || !isolated.has(member.pod)) return [];
    if (isOwnHost(host)) return [problemAt('error', 'announcesLoopback', name, line.at, params)];
    const hostPort = findHostPort(one, members);
    if (hostPort !== undefined) {
      const [port = '', own = ''] = hostPort.map(String);
      return [problemAt('error', 'announcesHostPort', name, line.at, { name, host, port, own })];
    }
    return owners.get(addressOf(one)) === member.process && leadsBack(one, names)
      ? []
      : [
          problemAt('warning', 'unknownAnnounced', name, line.at, {
            name,
            address: addressOf(one),
          }),
        ];
  });
}

/**
 * Reports the containers that cannot be reached from the deployment's other Docker hosts. A Sentinel or a cluster node
 * announces its container's address by default, and every node announces the port on which it listens.
 */
export function missingAnnouncements(deployment: TwinDeployment, chosen: Chosen): readonly Fact[] {
  const members = membersIn(deployment);
  const machines = new Set(
    members.flatMap(({ pod }) => (pod.machine?.startsWith('docker:') ? pod.machine : [])),
  );
  if (machines.size < 2 || (!deployment.isCluster && deployment.sentinels.length === 0)) return [];
  return members.flatMap((member) => {
    const { pod, port, workload, process } = member;
    const lines = chosen.get(member) ?? [];
    if (!workload.bridges?.length || port === null || lines.some(isGap)) return [];
    const prefix = deployment.isCluster ? 'cluster-' : isServer(member) ? 'replica-' : 'sentinel ';
    const states = (name: string): boolean =>
      lineOf(lines, `(?:${prefix}|slave-)${name}`) !== undefined;
    const lacksAddress = prefix !== 'replica-' && !states('announce-ip');
    const lacksPort = pod.published?.get(port) !== port && !states('announce-(?:tls-)?port');
    const params = { name: workload.name, prefix, variant: 'missing' };
    return lacksAddress || lacksPort
      ? problemAt('warning', 'unknownAnnounced', workload.name, process.at, params)
      : [];
  });
}

/** Notes that clients of a published port are sent on to the addresses of containers. */
export function notePublishedPorts(deployment: TwinDeployment, chosen: Chosen): readonly Fact[] {
  const { isCluster, sentinels, name } = deployment;
  const members = membersIn(deployment).filter(({ pod }) => !pod.hasHostNetwork);
  const isPublished = members.some(({ pod, port }) =>
    [...(pod.published?.values() ?? [])].includes(port ?? NaN),
  );
  const isInternal = (member: Member): boolean => {
    const lines = chosen.get(member) ?? [];
    const host = valueOf(lines, 'cluster-announce-hostname') ?? valueOf(lines, '\\w+-announce-ip');
    return host === undefined || member.pod.hostnames.includes(hostOfIp(host));
  };
  const redirects = isCluster || sentinels.length > 0;
  if (!redirects || !isPublished || !members.filter(isServer).some(isInternal)) return [];
  // Between Docker hosts, a replica is seen under the address of its machine.
  if (new Set(members.map(({ pod }) => pod.machine)).size > 1) return [];
  return [fact('noteContainerAddresses', { name, prefix: isCluster ? 'cluster' : 'replica' })];
}

/** A script that was not understood may replace the address, and has a finding of its own. */
function announcementOf(
  member: Member,
  lines: readonly DirectiveLine[],
  isCluster: boolean,
  names: ReadonlySet<string>,
): Announcement | null {
  const prefix = isCluster ? 'cluster-' : isServer(member) ? '(?:replica|slave)-' : 'sentinel ';
  const stated = lineOf(lines, `${prefix}announce-ip`);
  const line = stated ?? lineOf(lines, `${prefix}announce-(?:tls-|bus-)?port`);
  const implied = isSeenAsContainer(member, lines, names) ? member.pod.name : '';
  const host = hostOfIp(stated ? (wordsOf(stated).at(-1) ?? '') : implied).toLowerCase();
  const isOpen =
    lines.some(isGap) || member.workload.facts.some(({ code }) => /^unknown(?!Key)/.test(code));
  if (line === undefined || host === '' || hasUnknown(host) || isOpen) return null;
  const numberOf = (names: string, otherwise: number): number =>
    Number(valueOf(lines, names) ?? 0) === 0 ? otherwise : Number(valueOf(lines, names));
  const own = member.port ?? NaN;
  const port = numberOf(`${prefix}announce-(?:tls-)?port`, own);
  const ownBus = numberOf('cluster-port', own + BUS_PORT_OFFSET);
  const bus = [numberOf('cluster-announce-bus-port', ownBus), ownBus] as const;
  const listening = String(port) === valueOf(lines, 'tls-port') ? port : own;
  return { member, line, host, ports: [[port, listening], ...(isCluster ? [bus] : [])] };
}

/**
 * Whether the others know a member that announces no address by that of its container. A Sentinel
 * announces the address of its own socket, and a master lists a replica by that of its connection.
 */
function isSeenAsContainer(
  member: Member,
  lines: readonly DirectiveLine[],
  names: ReadonlySet<string>,
): boolean {
  const replicaof = replicaofIn(lines);
  const isDirect = replicaof !== undefined && names.has(addressIn(replicaof).host);
  return Boolean(member.pod.networks?.length) && (isDirect || !isServer(member));
}

/** Returns an announced port that exists only on the Docker host, if the announced name is the container's. */
function findHostPort(
  { member: { pod }, host, ports }: Announcement,
  members: readonly Member[],
): Announcement['ports'][number] | undefined {
  const isContainer =
    Boolean(pod.networks?.length) &&
    [pod.name, ...pod.hostnames].some((one) => one.toLowerCase() === host) &&
    !members.some((other) => other.pod.mappedHosts?.has(host));
  const isListenedOn = (port: number): boolean =>
    members.some((other) => other.pod === pod && other.port === port);
  return ports.find(
    ([outer, inner]) =>
      isContainer && outer !== inner && pod.published?.get(outer) === inner && !isListenedOn(outer),
  );
}

/** @param names the names and addresses of all members */
function leadsBack({ member: { pod }, host, ports }: Announcement, names: Set<string>): boolean {
  const name = isIp(host) ? host : host.split('.')[0];
  const isOwn = [pod.name, ...pod.hostnames].some((one) =>
    [host, name].includes(one.toLowerCase()),
  );
  // A port that a variable decides is assumed to match.
  const known = ports.filter((pair) => !pair.some(Number.isNaN));
  // A Service may listen on another port than its pods.
  if (pod.networks === undefined) return isOwn;
  if (isOwn && known.every(([outer, inner]) => outer === inner)) return true;
  const mayBeMachine = pod.mappedHosts?.has(host) || (!names.has(host) && host.includes('.'));
  return mayBeMachine && known.every(([outer, inner]) => pod.published?.get(outer) === inner);
}
