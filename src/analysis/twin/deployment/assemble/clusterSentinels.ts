/**
 * Finds the Sentinels that monitor the nodes of a cluster. Those nodes reject REPLICAOF, so a Sentinel cannot
 * fail them over, and the twin of the cluster leaves it out.
 */
import type { Fact } from '../../texts/TextReading.ts';
import { problemAt } from '../problemAt.ts';
import type { DirectiveLine } from '../Workload.ts';
import { MasterFinder } from './MasterFinder.ts';
import { isServer, monitoredName, monitorsIn, wordsOf, type Member } from './Member.ts';

export interface SortedSentinels {
  /** The members outside the clusters. A Sentinel among them has only the lines about its other masters. */
  readonly others: readonly Member[];
  readonly factsByNode: ReadonlyMap<Member, readonly Fact[]>;
}

export function sortSentinels(
  members: readonly Member[],
  nodes: ReadonlySet<Member>,
): SortedSentinels {
  const finder = nodes.size > 0 && !members.every(isServer) ? new MasterFinder(members) : null;
  const factsByNode = new Map<Member, readonly Fact[]>();
  const others = members.flatMap((member) => {
    if (nodes.has(member)) return [];
    const { name } = member.workload;
    const lines = isServer(member) ? [] : member.variants.flatMap(monitorsIn);
    const ofCluster = lines.flatMap((line) => {
      const { servers = [], guess = [] } = finder?.find(line, member) ?? {};
      const [node] = servers;
      if (node === undefined || !servers.every((one) => nodes.has(one))) return [];
      const found = problemAt('warning', 'monitorsClusterNode', name, line.at, {
        name,
        node: node.label,
      });
      factsByNode.set(node, [factsByNode.get(node) ?? [], found, guess].flat());
      return monitoredName(line);
    });
    if (ofCluster.length === 0) return member;
    return ofCluster.length === lines.length ? [] : withoutMasters(member, ofCluster);
  });
  return { others, factsByNode };
}

function withoutMasters(sentinel: Member, names: readonly string[]): Member {
  const isKept = (line: DirectiveLine): boolean =>
    !/^sentinel\s/i.test(line.text) || !names.includes(wordsOf(line)[2] ?? '');
  return { ...sentinel, variants: sentinel.variants.map((lines) => lines.filter(isKept)) };
}
