/**
 * A run in the state that CLUSTER NODES tells of: everybody by its own ID, address, epoch and slots. Nodes that had
 * failed die once replicas have their data, open slots are opened, and whoever was in a handshake is met anew.
 */
import type { ProcessSetup, RunSetup } from '../../../protocol/RunSetup.ts';
import type { CountedSetup } from '../../../protocol/CountedSetup.ts';
import { expandSetup, shardLetter } from '../../setup/expandSetup.ts';
import type { TimedInput, WorldInput } from '../../../protocol/WorldInput.ts';
import type { NodeLine } from './NodeLine.ts';

export interface RunOfNodes {
  readonly setup: RunSetup;
  readonly inputs: readonly TimedInput[];
  /** The moment at which the run is opened. */
  readonly atUs: number;
}

/** Redis's own. */
const NODE_TIMEOUT_MS = 15_000;
const BUS_PORT_OFFSET = 10_000;
/** By then everybody serves, and replicas are in sync. */
const SETTLED_US = 4_000_000;

/**
 * @param like whose clients, network and machines it has
 * @param told settings of its servers, which CLUSTER NODES does not tell
 */
export function runOfNodes(
  lines: readonly NodeLine[],
  like: RunSetup | CountedSetup,
  told: RunSetup['config'] = {},
  start: 'settled' | 'cold' = 'settled',
): RunOfNodes {
  const config = { ...CONFIG, ...told, 'cluster-enabled': 'yes' };
  // The silence of the dead is about to be noticed.
  const nearlyNoticedUs = SETTLED_US + Number(config['cluster-node-timeout']) * 1_000;
  const known = lines.filter(({ flags }) => !flags.has('handshake'));
  const byId = new Map(known.map((one) => [one.id, one]));
  const isReplica = (one: NodeLine): boolean => masterOf(byId, one) !== null;
  const masters = known.filter((one) => !isReplica(one)).toSorted(byFirstSlot);
  const members = [...masters, ...known.filter(isReplica)];
  const shards = new Map(masters.map((master, shard) => [master, shard]));
  /** Nodes of each shard so far. */
  const counts = masters.map(() => 0);
  const places = placesOf(members);
  const ips = [...new Set(places.map(({ ip }) => ip))];
  const hosts = new Map(ips.map((ip, host) => [ip, host]));
  const processes = members.map((one, index): ProcessSetup => {
    const master = masterOf(byId, one);
    const shard = shards.get(master ?? one) as number;
    const place = counts[shard] as number;
    counts[shard] = place + 1;
    const { ip, port } = places[index] as Place;
    const config = configOf(one, port);
    return {
      kind: 'server',
      name: nameOf(shard, place),
      shard,
      host: hosts.get(ip) as number,
      port,
      ...(Object.keys(config).length === 0 ? {} : { config }),
      files: {
        nodesConf: {
          ...memberOf(one),
          ...(master === null ? offsetOf(one) : { replicaOf: shard }),
        },
      },
    };
  });
  const deeds = deedsOf(lines, members);
  const isAnyDead = deeds.some(({ type }) => type === 'node.kill');
  return {
    setup: {
      ...commonOf(like),
      scenario: 'custom',
      config,
      hosts: ips.map((ip) => ({ ip })),
      processes,
      shards: masters.length,
      ...(start === 'settled' && { settled: true }),
    },
    inputs: deeds.map((input) => ({ atUs: SETTLED_US, input })),
    atUs: isAnyDead ? nearlyNoticedUs : SETTLED_US,
  };
}

/** Where the hosts of another run stand, and how it started, says nothing of these. */
function commonOf(like: RunSetup | CountedSetup): RunSetup {
  const { settled: _start, ...common } = 'topology' in like ? expandSetup(like) : like;
  const { sites: _places, ...network } = common.network;
  return { ...common, network };
}

/** Replicas have their data before anybody dies. */
const CONFIG = {
  'cluster-node-timeout': String(NODE_TIMEOUT_MS),
  'repl-diskless-sync-delay': '0',
};

/**
 * The master that it follows in the end, over replicas of replicas. Null: it is a master, its master is not listed, or
 * replicas follow each other: then each is drawn as a master.
 */
function masterOf(byId: ReadonlyMap<string, NodeLine>, one: NodeLine): NodeLine | null {
  const passed = new Set([one]);
  let top = one;
  for (;;) {
    const above = byId.get(top.master ?? '');
    if (above === undefined) return top === one ? null : top;
    if (passed.has(above)) return null;
    passed.add(above);
    top = above;
  }
}

/** Masters without slots come last. */
function byFirstSlot(a: NodeLine, b: NodeLine): number {
  const first = ({ slots }: NodeLine): number => slots[0]?.[0] ?? Infinity;
  return first(a) === first(b) ? 0 : first(a) - first(b);
}

function nameOf(shard: number, place: number): string {
  return place === 0 ? shardLetter(shard) : `${shardLetter(shard)}/${place}`;
}

interface Place {
  readonly ip: string;
  readonly port: number;
}

/** Addresses for documentation, and when those are used up, for benchmarks (RFC 2544): nobody is there. */
function nowhere(index: number): string {
  return index < 254
    ? `192.0.2.${index + 1}`
    : `198.18.${Math.floor(index / 250)}.${(index % 250) + 1}`;
}

/**
 * The place of each node. One whose address was lost, or is another's by now, gets another place; it is down anyway.
 */
function placesOf(members: readonly NodeLine[]): readonly Place[] {
  const taken = new Set<string>();
  return members.map(({ ip, port, flags }, index) => {
    const own = { ip: ip === '' ? '127.0.0.1' : ip, port };
    const isFree = port > 0 && !flags.has('noaddr') && !taken.has(`${own.ip}:${port}`);
    const place = isFree ? own : { ip: nowhere(index), port: port || 6_379 };
    taken.add(`${place.ip}:${place.port}`);
    return place;
  });
}

function configOf({ hostname, busPort, flags }: NodeLine, port: number): Record<string, string> {
  const hasOwnBus = busPort > 0 && busPort !== port + BUS_PORT_OFFSET;
  return {
    ...(hostname === '' ? {} : { 'cluster-announce-hostname': hostname }),
    ...(hasOwnBus ? { 'cluster-port': String(busPort) } : {}),
    ...(flags.has('nofailover') ? { 'cluster-replica-no-failover': 'yes' } : {}),
  };
}

function memberOf({ id, epoch, slots }: NodeLine) {
  return { id, epoch, ...(slots.length === 0 ? {} : { slots }) };
}

/** A master's; its replicas are in step with it at a settled start. */
function offsetOf({ offset = 0 }: NodeLine): { readonly offset?: number } {
  return offset === 0 ? {} : { offset };
}

/** The inputs that bring the cluster into the state of these lines. */
function deedsOf(lines: readonly NodeLine[], members: readonly NodeLine[]): readonly WorldInput[] {
  const asked = Math.max(
    0,
    members.findIndex(({ flags }) => flags.has('myself')),
  );
  const typed = (...argv: string[]): WorldInput => ({
    type: 'console.command',
    console: 0,
    node: asked,
    argv,
    follow: false,
  });
  return [
    ...members.flatMap(({ open }) =>
      open.map(({ slot, way, peer }) =>
        typed('CLUSTER', 'SETSLOT', String(slot), way.toUpperCase(), peer),
      ),
    ),
    ...lines
      .filter(({ flags, port }) => flags.has('handshake') && port > 0)
      .map(({ ip, port }) => typed('CLUSTER', 'MEET', ip, String(port))),
    ...members.flatMap(({ flags }, node): WorldInput[] =>
      ['fail', 'fail?', 'noaddr'].some((flag) => flags.has(flag)) && node !== asked
        ? [{ type: 'node.kill', node }]
        : [],
    ),
  ];
}
