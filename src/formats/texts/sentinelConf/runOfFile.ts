/**
 * Builds the run that a sentinel.conf describes, with a machine for each address in the file and
 * for each node that the Sentinel had not discovered yet.
 */
import type { CountedSetup } from '../../../protocol/CountedSetup.ts';
import { expandSetup, hostIp, shardLetter } from '../../setup/expandSetup.ts';
import { hostnameOf } from '../../setup/hostnameOf.ts';
import type { ProcessSetup, RunSetup } from '../../../protocol/RunSetup.ts';
import type { FileMaster, SentinelFile } from './SentinelFile.ts';

const FIRST_PORT = 7_000;

export interface FileRun {
  readonly setup: RunSetup;
  /** Maps each `ip:port` address in the file to the node that represents it. */
  readonly places: readonly (readonly [address: string, node: string])[];
}

/**
 * @param counted supplies all other settings, and the numbers of replicas and Sentinels if the file
 *   lists none
 */
export function runOfFile(counted: CountedSetup, file: SentinelFile): FileRun {
  const { topology } = counted;
  const nodes: ProcessSetup[] = [];
  const places = new Map<string, number>();
  const add = (process: Pick<ProcessSetup, 'name' | 'shard' | 'config'>): number =>
    nodes.push({
      kind: 'server',
      host: nodes.length,
      port: FIRST_PORT + nodes.length,
      ...process,
    }) - 1;
  for (const { address } of file.masters)
    if (!places.has(address))
      places.set(address, add({ name: shardLetter(places.size), shard: places.size }));
  const shards = places.size;
  const addressOf = (node: number, stated: string): string =>
    `${isNamed(stated) ? hostnameOf(nodes[node]?.name ?? '') : hostIp(node)} ${FIRST_PORT + node}`;
  const watched = file.masters.map((master): MonitoredMaster => {
    const at = places.get(master.address) ?? 0;
    const known =
      master.replicas.length > 0
        ? master.replicas
        : undiscoveredReplicas(topology.replicasPerMaster);
    const replicas = known.map((address, place) => {
      const previous = places.get(address);
      if (previous !== undefined) return previous;
      const config = { replicaof: addressOf(at, master.address) };
      const node = add({ name: `${shardLetter(at)}/${place + 1}`, shard: at, config });
      if (master.replicas.length > 0) places.set(address, node);
      return node;
    });
    return {
      master,
      address: addressOf(at, master.address),
      replicas: replicas.map((node, place) => addressOf(node, known[place] ?? '')),
    };
  });
  const processes = [
    ...nodes,
    ...sentinelsOf(file, watched, nodes.length, topology.sentinels?.count ?? 1),
  ];
  return {
    setup: {
      ...expandSetup(counted),
      hosts: processes.map((_, index) => ({ ip: hostIp(index) })),
      processes,
      shards,
    },
    places: [...places].map(([address, node]) => [
      address.replace(' ', ':'),
      nodes[node]?.name ?? '',
    ]),
  };
}

interface MonitoredMaster {
  readonly master: FileMaster;
  /** The simulated addresses of the master and its replicas. */
  readonly address: string;
  readonly replicas: readonly string[];
}

/** Whether the file refers to any master by hostname. */
export function hasNames({ masters }: SentinelFile): boolean {
  return masters.some(({ address }) => isNamed(address));
}

/** Whether a `host port` address uses a hostname. */
function isNamed(address: string): boolean {
  return address !== '' && !/^[\d.]+ |:/.test(address);
}

/**
 * Returns `count` empty strings as placeholder replica addresses. They are used when the file lists
 * no replicas for a master, because the Sentinel had not discovered any.
 */
function undiscoveredReplicas(count: number): readonly string[] {
  return Array.from({ length: count }, () => '');
}

/**
 * Returns the Sentinel that wrote the file, followed by its known peers. If the file lists no
 * peers, new Sentinels are generated.
 */
function sentinelsOf(
  { id, own, masters }: SentinelFile,
  watched: readonly MonitoredMaster[],
  first: number,
  count: number,
): readonly ProcessSetup[] {
  const peers = [...new Set(masters.flatMap((master) => master.peers))];
  const ids =
    peers.length > 0 ? [id, ...peers] : [id, ...Array.from({ length: count - 1 }, () => null)];
  return ids.map((myId, place): ProcessSetup => {
    const seen = watched.filter(
      ({ master }) => place === 0 || myId === null || master.peers.includes(myId),
    );
    return {
      kind: 'sentinel',
      name: `S${place + 1}`,
      shard: -1,
      host: first + place,
      port: FIRST_PORT + first + place,
      config: {
        ...own,
        ...(myId === null ? {} : { 'sentinel myid': myId }),
        ...Object.fromEntries(seen.flatMap(linesOf)),
      },
    };
  });
}

/**
 * Returns a Sentinel's directives for one simulated master. The Sentinels discover each other on
 * their own.
 */
function linesOf({
  master,
  address,
  replicas,
}: MonitoredMaster): readonly (readonly [string, string])[] {
  const { name, quorum, options } = master;
  return [
    [`sentinel monitor ${name}`, `${address} ${quorum}`],
    ...Object.entries(options),
    ...replicas.map((replica) => [`sentinel known-replica ${name} ${replica}`, ''] as const),
  ];
}
