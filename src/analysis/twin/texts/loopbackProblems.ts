/** Reports the loopback addresses that nodes give to clients and to nodes on other machines. */
import { findLoopbackNodes } from './clusterNodes/loopbackNodes.ts';
import type { NodeLine } from './clusterNodes/NodeLine.ts';
import type { NodeList } from './clusterNodes/NodeList.ts';
import type { Gathered } from './gather.ts';
import { addressOfLine } from './reachability/AddressFacts.ts';
import { shortList } from './shortList.ts';
import { about, fact, type SourceFacts } from './TextReading.ts';
import {
  addressText,
  isLoopback,
  NO_ADDRESS,
  type ReportedAddress,
} from './topology/ReportedAddress.ts';
import { membersOf } from './topology/ServerGroup.ts';
import type { TopologyPart } from './topology/TopologyPart.ts';

/** A node's own line may have any of its addresses, so only the lines of the other nodes count. */
export function findLoopbackInLists(lists: readonly NodeList[]): readonly SourceFacts[] {
  const writers = new Set(lists.flatMap(({ own, epoch }) => (epoch !== null && own?.id) || []));
  const found = lists.flatMap((list) => {
    const local = findLoopbackNodes(list.nodes);
    const hasOwnLine = list.kind !== 'clusterSlots';
    const others = local.filter((node) => (hasOwnLine ? node !== list.own : !writers.has(node.id)));
    return others.length === 0 ? [] : [{ list, local, others, isSure: isCertain(list, others) }];
  });
  const shown = found.find(({ isSure }) => isSure) ?? found[0];
  if (shown === undefined) return [];
  const params = { nodes: shortList(shown.local.flatMap((node) => addressOfLine(node) ?? [])) };
  const problem = shown.isSure
    ? fact('infoLoopback', params, 'error')
    : fact('unknownLoopback', params, 'warning');
  return [{ source: shown.list.source, facts: [about(problem, undefined, shown.others[0]?.line)] }];
}

/** Clients may be given hostnames instead, and a single entry of CLUSTER SLOTS may be the queried node's own. */
function isCertain({ kind, queried }: NodeList, local: readonly NodeLine[]): boolean {
  const [only, second] = local;
  const mayBeOwn = second === undefined && (queried.port ?? only?.port) === only?.port;
  return local.some(({ hostname }) => hostname === '') && !(kind === 'clusterSlots' && mayBeOwn);
}

interface Listing {
  readonly source: string;
  readonly local: readonly ReportedAddress[];
  readonly hasRoutable: boolean;
  /** Whether the text is a Sentinel's present state, which it gives to clients and to other Sentinels. */
  readonly isPublished: boolean;
}

/** Without Sentinel, no client learns the addresses in a master's INFO, so they only raise a question. */
export function findLoopbackInGroups({ parts, sentinelConfs }: Gathered): readonly SourceFacts[] {
  const texts = Map.groupBy(parts, ({ source, kind }) => `${kind} ${source}`);
  const listings = [...texts.values()].flatMap(listingOf);
  const certain = listings.find((one) => one.isPublished && one.hasRoutable && one.local[0]);
  const shown = certain ?? listings.find(({ local }) => local.length > 0);
  const isMixed =
    listings.some(({ hasRoutable }) => hasRoutable) ||
    sentinelConfs.some(({ conf }) => isRoutable(conf.sentinels?.address ?? NO_ADDRESS));
  if (shown === undefined || !isMixed) return [];
  const params = { nodes: shortList(shown.local.flatMap((one) => addressText(one) ?? [])) };
  const problem = certain
    ? fact('replyLoopback', params, 'error')
    : fact('unknownLoopbackPeer', params, 'warning');
  return [{ source: shown.source, facts: [problem] }];
}

/** @param parts the texts of one kind from one source */
function listingOf(parts: readonly TopologyPart[]): readonly Listing[] {
  const [first] = parts;
  if (first === undefined) return [];
  const listed = parts.flatMap(listedIn);
  const queried = parts.flatMap(({ kind, groups }) => (kind === 'info' ? groups : []));
  return [
    {
      source: first.source,
      local: listed.filter(({ host }) => isLoopback(host)),
      hasRoutable: [...listed, ...queried.flatMap(membersOf)].some(isRoutable),
      isPublished: first.kind === 'conf' || first.kind === 'sentinelAnswer',
    },
  ];
}

/** The address at which a replica reaches its master is given to no client, so it is left out. */
function listedIn({ kind, counts, groups, sentinels }: TopologyPart): readonly ReportedAddress[] {
  const isOfSentinel = counts.mode === 'sentinel';
  if (!isOfSentinel && kind !== 'info') return [];
  const servers = groups.flatMap((group) =>
    group.name === undefined ? (group.replicas ?? []) : membersOf(group),
  );
  return [...servers, ...sentinels].filter(({ isSelf }) => !isSelf);
}

function isRoutable({ host }: ReportedAddress): boolean {
  return host !== null && !isLoopback(host);
}
