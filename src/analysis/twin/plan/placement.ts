/** Decides where the nodes run whose address the texts do not give, and reports the decision. */
import { findUnlocatedNodes } from '../texts/clusterNodes/loopbackNodes.ts';
import { shortList } from '../texts/shortList.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import {
  addressOf,
  addressText,
  isIp,
  isLoopback,
  type ReportedAddress,
} from '../texts/topology/ReportedAddress.ts';
import { membersOf } from '../texts/topology/ServerGroup.ts';
import { isDeployed, type TwinLayout } from './TwinLayout.ts';

export function hostsOf({ groups, sentinels, nodes }: TwinLayout): readonly (string | null)[] {
  if (nodes !== null) return nodes.map(({ ip }) => ip || null);
  return [...groups.flatMap(membersOf), ...sentinels].map(({ host }) => host);
}

/**
 * Returns the loopback address if all known addresses are loopback addresses. The other nodes must
 * then run on the same machine, because they could not connect otherwise.
 */
export function loopbackHostOf(layout: TwinLayout): string | null {
  const known = hostsOf(layout).filter((host) => host !== null);
  return known.every(isLoopback) ? (known[0] ?? null) : null;
}

/** Beside routable addresses, a loopback address does not show on which machine a node runs. */
function unlocatedNodes(layout: TwinLayout): readonly ReportedAddress[] {
  const { nodes, groups, sentinels, mode } = layout;
  if (nodes !== null)
    return findUnlocatedNodes(nodes).map(({ ip, port }) => addressOf(ip, String(port)));
  if (mode === 'cluster' || loopbackHostOf(layout) !== null) return [];
  return [...groups.flatMap(membersOf), ...sentinels].filter(({ host }) => isLoopback(host));
}

/**
 * Whether the Sentinels share machines with the servers. If all Sentinels with a known address do,
 * the others probably do too.
 */
export function hasSentinelsBesideServers({ groups, sentinels }: TwinLayout): boolean {
  const servers = groups.flatMap(membersOf);
  const isBeside = ({ host }: ReportedAddress) => servers.some((server) => server.host === host);
  const known = sentinels.filter(({ host }) => host !== null);
  return known.length > 0 && known.every(isBeside);
}

/** @param sentinels the number of Sentinels in the twin */
export function placementAssumptions(layout: TwinLayout, sentinels: number): readonly Fact[] {
  if (isDeployed(layout)) return [];
  const known = hostsOf(layout).filter((host) => host !== null);
  if (known.length === 0) return [fact('assumeOwnMachines')];
  const hasOpenServers = layout.groups.some(
    (group) => group.replicas === null || membersOf(group).some(({ host }) => host === null),
  );
  const hasOpenSentinels = layout.sentinels.filter(({ host }) => host !== null).length < sentinels;
  const isBeside = hasOpenSentinels && hasSentinelsBesideServers(layout);
  const isLocal = loopbackHostOf(layout) !== null;
  const names = shortList(unlocatedNodes(layout).flatMap((one) => addressText(one) ?? []));
  const checks = [
    ['assumeMachinePerIp', new Set(known.filter((host) => isLocal || !isLoopback(host))).size > 1],
    ['assumeHostnames', !known.every(isIp)],
    ['assumeLoopback', isLocal && (hasOpenServers || hasOpenSentinels)],
    ['assumeSentinelsBeside', !isLocal && isBeside],
    ['assumeOwnMachines', !isLocal && (hasOpenServers || (hasOpenSentinels && !isBeside))],
  ] as const;
  return [
    ...checks.flatMap(([code, applies]) => (applies ? [fact(code)] : [])),
    ...(names === '' ? [] : [fact('assumeUnknownMachines', { names })]),
  ];
}
