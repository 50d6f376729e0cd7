/**
 * From counts to the list of hosts and processes: a host for each node, masters first, then everybody's first
 * replica, then the second ones, then the empty nodes, then the Sentinels.
 *
 * Links of the first format are opened by this: for the same counts it gives the same list for ever.
 */
import type { CountedSetup, TopologySetup } from '../../protocol/CountedSetup.ts';
import { evenSlots } from './evenSlots.ts';
import type { FilesSetup, ProcessSetup, RunSetup, SlotRange } from '../../protocol/RunSetup.ts';
import { sentinelProcesses } from './sentinelProcesses.ts';

/** Port of node 0; node i listens at this plus i. */
const FIRST_PORT = 7_000;

/** Initial place of a node: shard, and 0 for the master, 1.. for its replicas. */
interface NodePlace {
  readonly shard: number;
  readonly place: number;
}

export function expandSetup({ topology, live, config, ...common }: CountedSetup): RunSetup {
  const places = placesOf(topology);
  const slots = evenSlots(topology.masters);
  const ipOf = (index: number): string => live?.ip ?? hostIp(index);
  const portOf = (index: number): number => (live?.firstPort ?? FIRST_PORT) + index;
  const nodes = places.map((place, index): ProcessSetup => {
    const { shard } = place;
    const process = { kind: 'server', name: nodeName(place), shard, host: index } as const;
    return {
      ...process,
      port: portOf(index),
      // Outside Cluster a shard's master has its number, and its replicas are told so.
      ...(topology.mode === 'standalone' && place.place > 0
        ? { config: { replicaof: `${ipOf(shard)} ${portOf(shard)}` } }
        : {}),
      ...filesOf(topology, place, index, slots),
    };
  });
  const processes = [...nodes, ...sentinelProcesses(topology, nodes.length, ipOf, portOf)];
  return {
    ...common,
    config,
    hosts: processes.map((_, index) => ({ ip: ipOf(index) })),
    processes,
    shards: topology.masters,
    ...(live === undefined ? {} : { live: { ip: live.ip, startWallUs: live.startWallUs } }),
  };
}

function placesOf({ masters, replicasPerMaster, emptyNodes }: TopologySetup): NodePlace[] {
  const places: NodePlace[] = [];
  for (let place = 0; place <= replicasPerMaster; place++) {
    for (let shard = 0; shard < masters; shard++) places.push({ shard, place });
  }
  for (let i = 0; i < emptyNodes; i++) places.push({ shard: masters + i, place: 0 });
  return places;
}

function filesOf(
  { masters, start, mode }: TopologySetup,
  { shard, place }: NodePlace,
  index: number,
  slots: readonly SlotRange[],
): { readonly files?: FilesSetup } {
  if (start !== 'formed' || mode === 'standalone') return {};
  const own = slots[shard];
  if (shard >= masters || own === undefined) return { files: { nodesConf: 'alone' } };
  const epoch = index + 1;
  const role = place === 0 ? { slots: [own] } : { replicaOf: shard };
  return { files: { nodesConf: { epoch, ...role } } };
}

/** `A`, `A/1`, …, `Z`, `AA`, … */
function nodeName({ shard, place }: NodePlace): string {
  const letter = shardLetter(shard);
  return place === 0 ? letter : `${letter}/${place}`;
}

/** `A`, …, `Z`, `AA`, … */
export function shardLetter(shard: number): string {
  const last = String.fromCharCode(65 + (shard % 26));
  return shard < 26 ? last : shardLetter(Math.floor(shard / 26) - 1) + last;
}

/** Address of a machine of the page's own runs, by its place among them. */
export function hostIp(index: number): string {
  return `10.0.${Math.floor(index / 250)}.${(index % 250) + 1}`;
}
