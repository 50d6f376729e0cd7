/** Sorts the servers into a lane for each shard, and finds each lane's state on every side of a partition. */
import { acceptsWrites, claimantOf } from '../../../../analysis/runs/ownership.ts';
import { ProcessState } from '../../../../model/protocol/Frame.ts';
import type { NodeGroup } from '../../../../model/protocol/network/Reachability.ts';
import type { LaneModel, LaneState } from './CardsModel.ts';
import type { CardsMoment } from './CardsMoment.ts';
import { chainSourceOf } from './chainSourceOf.ts';

/** @param sides the drawn nodes of each side, in the picture's order */
export function readLanes(
  moment: CardsMoment,
  nodes: NodeGroup,
  sides: readonly NodeGroup[],
): readonly LaneModel[] {
  const servers = moment.present.filter((node) => !moment.factsOf(node).isSentinel);
  const shards = [...new Set(servers.map((node) => moment.shardOf(node)))].map(
    (shard) => [shard, servers.filter((node) => moment.shardOf(node) === shard)] as const,
  );
  // A lesson step may draw a replica without its master, which still decides the lane's state.
  const wholeSides = sides.map(
    ([node = -1]) => moment.network.sides.find((side) => side.includes(node)) ?? moment.present,
  );
  return shards
    .filter(([, members]) => members.some((node) => nodes.includes(node)))
    .sort(([a], [b]) => a - b)
    .map(([shard, members]) => ({
      shard,
      members: orderMembers(
        moment,
        shard,
        members.filter((node) => nodes.includes(node)),
      ),
      states: wholeSides.map((side) => stateOf(moment, members, side)),
    }));
}

/** The shard's own nodes come in the order of their creation, and then those that have joined it. */
function orderMembers(
  moment: CardsMoment,
  shard: number,
  members: NodeGroup,
): LaneModel['members'] {
  const isGuest = (node: number): number =>
    Number(moment.summary.nodes[node]?.originalShard !== shard);
  const ordered = members.toSorted((a, b) => isGuest(a) - isGuest(b) || a - b);
  const depthOf = (node: number, seen: NodeGroup): number => {
    const source = chainSourceOf(moment, node);
    const isChained = ordered.indexOf(source) > 0 && !seen.includes(source);
    return isChained ? 1 + depthOf(source, [...seen, node]) : 1;
  };
  return ordered.map((node, at) => ({ node, depth: at === 0 ? 0 : depthOf(node, [node]) }));
}

function stateOf(moment: CardsMoment, members: NodeGroup, side: NodeGroup): LaneState {
  const { summary } = moment;
  const claimants = members.filter((node) => claimantOf(summary, node) !== undefined);
  const hasStarted = members.some((node) => moment.factsOf(node).state !== ProcessState.starting);
  const isUnused = claimants.length === 0 && members.every((node) => moment.isClusterNode(node));
  if (isUnused || !hasStarted) return 'idle';
  const here = members.filter((node) => side.includes(node) && moment.isRunning(node));
  const masters = here.filter((node) =>
    moment.isClusterNode(node) ? claimants.includes(node) : moment.factsOf(node).isMaster,
  );
  if (masters.length === 0) return 'noMaster';
  const rejects = (node: number): boolean =>
    claimants.includes(node) && !acceptsWrites(summary, node);
  return masters.every(rejects) ? 'rejecting' : 'served';
}
