/** Chooses how a replica replaces a master that has stopped. */
import { quoteArgument } from '../../../../model/base/splitWords.ts';
import { listReportingServers } from '../answers/replication/ReportingServer.ts';
import { isMinorityView } from '../clusterNodes/minorityView.ts';
import type { NodeLine } from '../clusterNodes/NodeLine.ts';
import type { Gathered } from '../gather.ts';
import { addressText, isLoopback, leadingAddress } from '../topology/ReportedAddress.ts';
import { isSameServer } from '../topology/mergeGroups.ts';
import type { KnownServer } from '../topology/ServerGroup.ts';
import {
  findObstacle,
  hasSentinelCandidate,
  listEmptyCandidates,
  listReplicas,
} from './candidates.ts';
import { cliCommand } from './cliCommand.ts';
import type { FactsByAddress } from './AddressFacts.ts';
import { findQueriedNode } from './queriedNode.ts';

export interface PromotionAdvice {
  /**
   * `choose` leaves the replica to the operator. `alone` in a cluster and `noCandidate` under Sentinel
   * have none to promote, and `unknownCluster` lacks the node list that would show one. With
   * `otherMaster`, a server that the Sentinels do not name as the master has answered as one. With
   * `emptyCandidate`, a Sentinel could choose a replica without the data.
   */
  readonly variant:
    | 'cluster'
    | 'takeover'
    | 'sentinel'
    | 'plain'
    | 'choose'
    | 'alone'
    | 'noCandidate'
    | 'emptyCandidate'
    | 'otherMaster'
    | 'unknownCluster';
  readonly promote: string;
  /** The arguments of `replicaof` for the old master, or with `emptyCandidate`, those replicas. */
  readonly successor: string;
}

/** @param observer the address of the node that has reported the masters as unreachable, if it is known */
export function promotionOf(
  masters: readonly string[],
  observer: string | null,
  gathered: Gathered,
  facts: FactsByAddress,
): PromotionAdvice {
  const { nodes, parts, watched } = gathered;
  const [first] = masters;
  if (nodes !== null) return inCluster(masters, nodes, facts);
  const mode = parts.findLast(({ counts }) => counts.mode !== undefined)?.counts.mode;
  if (mode === 'cluster')
    return {
      variant: 'unknownCluster',
      promote: cliCommand(observer, 'CLUSTER NODES'),
      successor: '',
    };
  const groups = parts
    .flatMap((part) => part.groups)
    .filter(({ master }) => addressText(master) === first);
  const name = groups.find((one) => one.name)?.name ?? watched?.conf.sentinels?.masters[0]?.name;
  if (name !== undefined) {
    const { host, port } = findOtherMaster(parts) ?? {};
    if (host && port) return { variant: 'otherMaster', promote: '', successor: `${host} ${port}` };
    const hasCandidate = hasSentinelCandidate(first ?? '', gathered, facts);
    const empty = listEmptyCandidates(first ?? '', facts).map(({ address }) => address);
    const isSafe = hasCandidate && empty.length === 0;
    const command = `SENTINEL ${isSafe ? 'FAILOVER' : 'REPLICAS'} ${quoteArgument(name)}`;
    const promote = cliCommand(findQueriedNode(gathered, 'sentinel'), command);
    const refusal = hasCandidate ? 'emptyCandidate' : 'noCandidate';
    return { variant: isSafe ? 'sentinel' : refusal, promote, successor: empty.join(', ') };
  }
  return withoutSentinel(first ?? '', observer, gathered, facts);
}

function findOtherMaster(parts: Gathered['parts']): KnownServer | undefined {
  const monitored = parts.flatMap(({ groups }) => groups.filter(({ name }) => name !== undefined));
  return listReportingServers(parts).find(
    ({ server, status }) =>
      status.upstream === null &&
      server.host !== null &&
      !monitored.some(({ master }) => isSameServer(master, server)),
  )?.server;
}

/** Only the replica that wrote the text is named, and only if nothing speaks for another server. */
function withoutSentinel(
  master: string,
  observer: string | null,
  { parts, feedback }: Gathered,
  facts: FactsByAddress,
): PromotionAdvice {
  const servers = new Set(
    parts
      .filter(({ kind }) => kind === 'info')
      .map(
        ({ address, groups }) => `${address && addressText(address)} ${groups[0]?.master.isSelf}`,
      ),
  );
  const isUnsynced = feedback.some((text) =>
    text.facts.some(({ code }) => /^info(?:Replica|Link)Never$/.test(code)),
  );
  const replica = facts.get(observer ?? '');
  const isEligible = !isUnsynced && (replica === undefined || findObstacle(replica) === null);
  if (servers.size > 1 || !isEligible) return { variant: 'choose', promote: '', successor: '' };
  const { host = null, port } = leadingAddress(observer ?? '') ?? {};
  // The old master cannot reach the replica at the loopback address of another machine.
  const isLocalOnly = isLoopback(host) && !isLoopback(leadingAddress(master)?.host ?? null);
  const successor = `${isLocalOnly ? 'HOST' : (host ?? 'HOST')} ${port ?? 'PORT'}`;
  return { variant: 'plain', promote: cliCommand(observer, 'REPLICAOF NO ONE'), successor };
}

function inCluster(
  masters: readonly string[],
  nodes: readonly NodeLine[],
  facts: FactsByAddress,
): PromotionAdvice {
  const replicas = masters.flatMap(
    (master) => listReplicas(master, facts).find((one) => findObstacle(one, true) === null) ?? [],
  );
  if (replicas.length === 0) return { variant: 'alone', promote: '', successor: '' };
  const isTakeover = isMinorityView(nodes);
  const command = `CLUSTER FAILOVER ${isTakeover ? 'TAKEOVER' : 'FORCE'}`;
  const promote = replicas.map(({ address }) => cliCommand(address, command)).join(' and ');
  return { variant: isTakeover ? 'takeover' : 'cluster', promote, successor: '' };
}
