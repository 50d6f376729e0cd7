/** Collects what all the texts say about each address, so that no cause is chosen from one of them alone. */
import { listReportingServers } from '../answers/replication/ReportingServer.ts';
import { isDown, type NodeLine } from '../clusterNodes/NodeLine.ts';
import type { Gathered } from '../gather.ts';
import { bindsOnlyLoopback } from '../topology/listeningAddress.ts';
import {
  addressOf,
  addressText,
  isLoopback,
  leadingAddress,
  LOOPBACK,
} from '../topology/ReportedAddress.ts';
import { membersOf, type KnownServer } from '../topology/ServerGroup.ts';
import type { TopologyPart } from '../topology/TopologyPart.ts';
import type { PingOutcome, UnreachableNode } from './PingOutcome.ts';

/** An absent field is unknown. */
export interface AddressFacts extends UnreachableNode {
  /** The address of a replica's master. */
  readonly master?: string | null;
  /** The operator's latest command to this address. */
  readonly probe?: PingOutcome;
  /** Whether any command of the operator to this address got a reply. */
  readonly hasAnswered?: boolean;
  /** The kind of node that has marked it as down, or null if the latest view shows it as up. */
  readonly markedDownBy?: 'sentinel' | 'cluster' | null;
  /** Whether a Sentinel has its run ID, which it learns only by reaching this address. */
  readonly wasReached?: boolean;
  /** Whether its master's INFO shows a recent acknowledgement from it, or does not list it. */
  readonly listing?: 'connected' | 'missing' | null;
  /** Whether a reply to CLUSTER NODES has the flag `myself` at this address. */
  readonly listsItself?: boolean;
  /** Whether the settings of some server, which may be this one, bind only to loopback. */
  readonly mayBindLoopback?: boolean;
  /** `never` means that a replica has not synced since its start. */
  readonly link?: 'up' | 'down' | 'never';
  readonly priority?: number;
}

export type FactsByAddress = ReadonlyMap<string, AddressFacts>;

type Note = (address: string | null, found: Partial<AddressFacts>) => void;

/** A replica acknowledges its offset once a second, so a larger lag does not show that it is running. */
const CONNECTED_LAG_S = 2;

/** Where the texts differ, a reply overrules a log, and a later reply overrules an earlier one. */
export function collectAddressFacts(gathered: Gathered): FactsByAddress {
  const { feedback, parts, nodes, probes, settings } = gathered;
  const all = new Map<string, AddressFacts>();
  const note: Note = (address, found) => {
    if (address !== null)
      all.set(address, { role: 'unknown', ...all.get(address), ...found, address });
  };
  for (const { kind, facts } of feedback)
    for (const { code, subject = null, suspects = [] } of facts) {
      if (code === 'replyDown') note(subject, { markedDownBy: 'sentinel' });
      if (kind === 'sentinelLog')
        for (const one of suspects) note(one.address, { ...one, markedDownBy: 'sentinel' });
    }
  noteGroups(parts, note);
  noteReplication(parts, all, note);
  for (const { code, subject = null } of feedback.flatMap(({ facts }) => facts))
    if (code === 'infoReplicaNever') note(subject, { link: 'never' });
  noteCluster(nodes ?? [], parts, note);
  for (const probe of probes)
    note(probe.address, { probe, ...(probe.result === 'answers' && { hasAnswered: true }) });
  if (settings.some(({ conf }) => bindsOnlyLoopback(conf.own)))
    for (const address of all.keys())
      if (!isLoopback(leadingAddress(address)?.host ?? null))
        note(address, { mayBindLoopback: true });
  for (const { downAfterDiscoveryS: _doubtful, ...one } of all.values())
    if (one.mayFollowSwitch && !hasUnlistedReplica(one.master, parts, all))
      all.set(one.address, one);
  return all;
}

/** Whether a replica of this master has answered at an address that no Sentinel's text mentions. */
function hasUnlistedReplica(
  master: AddressFacts['master'],
  parts: readonly TopologyPart[],
  all: FactsByAddress,
): boolean {
  const listed = parts
    .filter(({ kind }) => kind.startsWith('sentinel'))
    .flatMap(({ groups }) => groups.flatMap(membersOf).map(addressText));
  return all
    .values()
    .some((one) => one.master === master && one.hasAnswered && !listed.includes(one.address));
}

export function addressOfLine({ ip, port }: NodeLine): string | null {
  return addressText(addressOf(ip, String(port)));
}

function noteGroups(parts: readonly TopologyPart[], note: Note): void {
  const groups = parts.flatMap((part) => part.groups);
  for (const one of parts.flatMap((part) => part.sentinels))
    note(addressText(one), { role: 'sentinel' });
  // A Sentinel that has never reached a replica shows `?` as that replica's master.
  const [only = null, other] = new Set(groups.flatMap(({ master }) => addressText(master) ?? []));
  for (const { master, replicas } of groups)
    for (const one of replicas ?? []) {
      const implied = one.listedAs !== undefined && other === undefined ? only : null;
      note(addressText(one), {
        role: 'replica',
        master: addressText(master) ?? implied,
        ...factsOf(one),
      });
    }
  // The advice for a master is the careful one, so any text that names a master decides the role.
  for (const { master } of groups)
    note(addressText(master), { role: 'master', ...factsOf(master) });
}

function factsOf(server: KnownServer): Partial<AddressFacts> {
  const { listedAs, runId, isDown: isMarked, linkFault, config, status, upstream } = server;
  const priority = config?.['replica-priority'];
  return {
    ...(listedAs !== undefined && { markedDownBy: isMarked ? 'sentinel' : null }),
    ...(listedAs !== undefined && runId !== undefined && { wasReached: true }),
    ...(priority !== undefined && { priority: Number(priority) }),
    // A Sentinel's view of a replica that is down is out of date.
    ...((status?.upstream?.isUp ?? (upstream !== undefined && !isMarked)) && { link: 'up' }),
    ...(linkFault === 'unsynced' && { link: 'down' }),
    ...(server.hasNeverSynced && { link: 'never' }),
  };
}

function noteReplication(parts: readonly TopologyPart[], all: FactsByAddress, note: Note): void {
  for (const { server, status } of listReportingServers(parts)) {
    const own = addressText(server);
    for (const { address, master } of all.values())
      if (own !== null && master === own) note(address, { listing: 'missing' });
    for (const one of status.replicas) {
      const isConnected = one.state === 'inSync' && one.lagS <= CONNECTED_LAG_S;
      note(addressText(one), { listing: isConnected ? 'connected' : null });
    }
  }
}

function noteCluster(nodes: readonly NodeLine[], parts: readonly TopologyPart[], note: Note): void {
  const addresses = new Map(nodes.map((node) => [node.id, addressOfLine(node)]));
  for (const node of nodes)
    note(addressOfLine(node), {
      role: node.slots.length > 0 ? 'master' : 'replica',
      master: addresses.get(node.master ?? '') ?? null,
      markedDownBy: isDown(node) ? 'cluster' : null,
    });
  // A nodes.conf also exists while its node is stopped, and 127.0.0.1 never becomes outdated.
  for (const own of parts.flatMap(({ ownLines = [] }) => ownLines))
    if (own.flags.has('myself') && !own.isFromFile && own.ip !== LOOPBACK)
      note(addressOfLine(own), { listsItself: true });
}
