/** Collects the values behind the picture's piles, rings and meters. Has no side effects. */
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import { FEW_NODES_MAX } from '../../../../model/protocol/Frame.ts';
import type { Marks, Meter, TimeoutMark } from '../../../../model/protocol/Marks.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import { pastOf, type TracePast } from '../../../../model/protocol/TracePast.ts';
import type { ViewSubscription } from '../../../../model/protocol/ViewSubscription.ts';
import type { World } from '../../kernel/World.ts';
import { countIfAny } from '../../ledger/countWrites.ts';
import { Ownership } from '../../ledger/ownership/Ownership.ts';
import { sentinelAt } from '../../sentinel/SentinelState.ts';
import { everyNode, isAlive } from '../../topology/identity.ts';
import { readTrace } from '../readTrace.ts';
import { shardOwnership } from '../shardOwnership.ts';
import { clusterMeter } from './clusterMeter.ts';
import { ElectionLog } from './ElectionLog.ts';
import { followedWrite } from './followedWrite.ts';
import { lookups } from './lookups.ts';
import { LossReports } from './LossReports.ts';
import { rivalPiles, unsafePiles } from './nodePiles.ts';
import { replicaPiles } from './replicaPiles.ts';
import { sentinelMeter } from './sentinelMeter.ts';
import { readSuspicions, type SuspicionFacts } from './suspicions.ts';
import { clusterWatch, replicaTimeout, sentinelWatch } from './timeouts.ts';
import { followedShard, inFollowedShards } from '../../kernel/Shards.ts';

interface Opinion {
  readonly timeout?: TimeoutMark | undefined;
  readonly meter?: Meter | undefined;
}

/** @param summary the summary of the same moment, without which no subject is chosen among several suspects */
export function marks(
  world: World,
  trace: TracePast | readonly TraceEvent[],
  wants: Pick<ViewSubscription, 'writesOf' | 'alsoWritesOf' | 'followedWrite' | 'subjects'> = {},
  summary?: SuspicionFacts,
): Marks {
  const { writesOf = 0, alsoWritesOf = [] } = wants;
  const shard = followedShard(world, writesOf);
  const isFollowed = inFollowedShards(world, [writesOf, ...alsoWritesOf]);
  const isLarge = world.servers.length > FEW_NODES_MAX;
  const nodes = everyNode(world).filter(
    (node) => isFollowed(node) || isSentinel(world.processes[node]),
  );
  const past = 'readings' in trace ? trace : pastOf(trace);
  const elections = readTrace(past, 'elections', world, '', () => new ElectionLog());
  const losses = readTrace(past, 'lossReports', world, '', () => new LossReports());
  const suspicions = summary && !isLarge && readSuspicions(world, summary, wants.subjects);
  const only = suspicions ? suspicions.subject : undefined;
  const opinions = nodes.map((node) => readOpinion(world, node, elections, only));
  return {
    shard,
    ...readWrites(world, nodes, wants.followedWrite, losses),
    timeouts: opinions.flatMap(({ timeout }) => timeout ?? []),
    meters: opinions.flatMap(({ meter }) => meter ?? []),
    lookups: lookups(world),
    ...(suspicions && { suspicions }),
  };
}

function readWrites(
  world: World,
  nodes: readonly number[],
  wanted: number | undefined,
  losses: LossReports,
): Pick<Marks, 'replicas' | 'piles' | 'followed'> {
  const ownership = new Ownership(world);
  const counts = countIfAny(world, ownership);
  const followed = counts && followedWrite(world, counts, wanted);
  const serial = followed?.serial ?? 0;
  const replicas = replicaPiles(world, counts, nodes, serial);
  if (counts === null) return { replicas, piles: [], followed };
  const rivals = shardOwnership(world, ownership)
    .filter(({ claimants }) => claimants.some(({ node }) => nodes.includes(node)))
    .flatMap((shard) => rivalPiles(world, counts, shard, serial));
  const unsafe = unsafePiles(
    world,
    counts,
    nodes,
    serial,
    losses.findEarlierHistories(world, counts),
  );
  return { replicas, piles: [...unsafe, ...rivals], followed };
}

/** A node that is paused or loading runs no timers. */
function readOpinion(world: World, node: number, elections: ElectionLog, only?: number): Opinion {
  const server = world.servers[node];
  if (!server || !isAlive(world, node) || server.isLoading) return {};
  if (server.sentinel !== undefined) {
    const watch = sentinelWatch(world, server, only);
    return {
      timeout: watch?.mark,
      meter: sentinelMeter(sentinelAt(world, server), elections, watch),
    };
  }
  if (server.cluster === null) return { timeout: replicaTimeout(world, server) };
  const watch = clusterWatch(world, server, only);
  return { timeout: watch?.mark, meter: clusterMeter(world, server, elections, watch) };
}
