/**
 * Builds a run that reproduces the state in CLUSTER NODES output, keeping each node's ID, address,
 * epoch and slots. Failed nodes are killed once the replicas have synced, open slots are reopened,
 * and nodes that were in a handshake are sent a new MEET.
 */
import { BUS_PORT_OFFSET } from '../../../model/protocol/busPort.ts';
import type { RunPosition } from '../../../model/protocol/RunPosition.ts';
import type { ProcessSetup, RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { CountedSetup } from '../../../model/protocol/CountedSetup.ts';
import { expandSetup, shardLetter } from '../../../model/formats/setup/expandSetup.ts';
import type { WorldInput } from '../../../model/protocol/WorldInput.ts';
import { isIp, LOOPBACK } from '../texts/topology/ReportedAddress.ts';
import { disconnections, staleLoginInputs } from './linkFaults.ts';
import { findUnlocatedNodes } from '../texts/clusterNodes/loopbackNodes.ts';
import { isIsolatedView, isSuspected } from '../texts/clusterNodes/minorityView.ts';
import { isDown, type NodeLine } from '../texts/clusterNodes/NodeLine.ts';

/** Redis's default cluster-node-timeout. */
export const NODE_TIMEOUT_MS = 15_000;
/**
 * Simulated time in µs after startup by which all nodes are serving and the replicas are in sync.
 */
export const SETTLED_US = 4_000_000;

/**
 * @param like the setup that supplies the workload, network and machine profile
 * @param knownConfig server settings, which CLUSTER NODES does not report
 */
export function runOfNodes(
  lines: readonly NodeLine[],
  like: RunSetup | CountedSetup,
  knownConfig: RunSetup['config'] = {},
  start: 'settled' | 'cold' = 'settled',
): RunPosition {
  const common = clusterSetupOf(like, knownConfig, start);
  // One node timeout after the failed nodes are killed, which is just before the other nodes detect
  // the failure. The simulation opens at this time if any node is down.
  const nearlyNoticedUs = SETTLED_US + Number(common.config['cluster-node-timeout']) * 1_000;
  const known = lines.filter(({ flags }) => !flags.has('handshake'));
  const byId = new Map(known.map((one) => [one.id, one]));
  const isReplica = (one: NodeLine): boolean => masterOf(byId, one) !== null;
  const masters = known.filter((one) => !isReplica(one)).toSorted(byFirstSlot);
  const members = [...masters, ...known.filter(isReplica)];
  const shards = new Map(masters.map((master, shard) => [master, shard]));
  /** Number of nodes assigned to each shard so far. */
  const counts = masters.map(() => 0);
  const places = addressesOf(members);
  const ips = [...new Set(places.map(({ ip }) => ip))];
  const hosts = new Map(ips.map((ip, host) => [ip, host]));
  const processes = members.map((one, index): ProcessSetup => {
    const master = masterOf(byId, one);
    const shard = shards.get(master ?? one) as number;
    const place = counts[shard] as number;
    counts[shard] = place + 1;
    const { ip, port } = places[index] as NodeAddress;
    const config = { ...one.config, ...configOf(one, port) };
    const role = master === null ? offsetOf(one) : { replicaOf: shard };
    return {
      kind: 'server',
      name: nodeNameOf(shard, place),
      shard,
      host: hosts.get(ip) as number,
      port,
      ...(Object.keys(config).length === 0 ? {} : { config }),
      files: { nodesConf: { ...memberOf(one), ...role } },
    };
  });
  const inputs = inputsOf(lines, members);
  const isAnyDown = inputs.some(({ type }) => type === 'node.kill' || type === 'link.cut');
  return {
    setup: {
      ...common,
      hosts: ips.map((ip) => ({ ip })),
      processes,
      shards: masters.length,
    },
    inputs: [
      ...(start === 'settled' ? disconnections(members) : []),
      ...inputs.map((input) => ({ atUs: SETTLED_US, input })),
    ],
    atUs: isAnyDown ? nearlyNoticedUs : SETTLED_US,
  };
}

/**
 * Copies the general settings of another setup. It omits the assignment of hosts to sites and the
 * `settled` start option, which do not apply to the imported nodes.
 */
export function clusterSetupOf(
  like: RunSetup | CountedSetup,
  knownConfig: RunSetup['config'],
  start: 'settled' | 'cold',
): RunSetup {
  const { settled: _start, ...common } = 'topology' in like ? expandSetup(like) : like;
  const { sites: _places, ...network } = common.network;
  const defaults = start === 'cold' ? COLD_CONFIG : CONFIG;
  const config = { ...defaults, ...knownConfig, 'cluster-enabled': 'yes' };
  return {
    ...common,
    network,
    scenario: 'custom',
    config,
    ...(start === 'settled' && { settled: true }),
  };
}

const CONFIG = { 'cluster-node-timeout': String(NODE_TIMEOUT_MS) };
/** Set the diskless sync delay to 0, so that replicas have their data before any node is killed. */
const COLD_CONFIG = { ...CONFIG, 'repl-diskless-sync-delay': '0' };

/**
 * Returns a node's top-level master, following chains of replicas. Returns null if the node is a
 * master, its master is not listed, or the replicas form a cycle; such a node is shown as a master.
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

export function nodeNameOf(shard: number, place: number): string {
  return place === 0 ? shardLetter(shard) : `${shardLetter(shard)}/${place}`;
}

interface NodeAddress {
  readonly ip: string;
  readonly port: number;
}

/**
 * Returns an unused IP address from the range reserved for documentation (192.0.2.0/24) or, when
 * that runs out, from the range reserved for benchmarking (RFC 2544).
 */
function unusedAddress(index: number): string {
  return index < 254
    ? `192.0.2.${index + 1}`
    : `198.18.${Math.floor(index / 250)}.${(index % 250) + 1}`;
}

/**
 * Returns each node's address. A node whose address is unknown or was reused by another node gets a
 * substitute address, which is harmless because such a node is down. So does each hostname, and
 * each node at a loopback address beside routable ones, because its machine is unknown.
 */
function addressesOf(members: readonly NodeLine[]): readonly NodeAddress[] {
  const taken = new Set<string>();
  const unlocated = new Set(findUnlocatedNodes(members));
  const listed = new Set(members.map(({ ip }) => ip));
  const spare = Array.from({ length: 2 * members.length }, (_, at) => unusedAddress(at)).filter(
    (ip) => !listed.has(ip),
  );
  const ipOf = (host: string): string =>
    isIp(host) ? host : (spare[members.findIndex(({ ip }) => ip === host)] as string);
  return members.map((member, index) => {
    const { ip, port, flags } = member;
    const own = { ip: ip === '' ? LOOPBACK : ipOf(ip), port };
    const isKnown = port > 0 && !flags.has('noaddr') && !unlocated.has(member);
    const isFree = isKnown && !taken.has(`${own.ip}:${port}`);
    const place = isFree ? own : { ip: spare[index] as string, port: port || 6_379 };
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

/**
 * Returns the `offset` field (the initial replication offset) for a master's setup, or an empty
 * object if the offset is 0 or unknown. If the cluster starts already in sync, the master's
 * replicas get the same offset.
 */
function offsetOf({ offset = 0 }: NodeLine): { readonly offset?: number } {
  return offset === 0 ? {} : { offset };
}

/**
 * Returns the simulation inputs, such as killing failed nodes, that bring the cluster into the
 * state that these CLUSTER NODES lines describe.
 */
function inputsOf(lines: readonly NodeLine[], members: readonly NodeLine[]): readonly WorldInput[] {
  const myself = members.findIndex(({ flags }) => flags.has('myself'));
  const asked = Math.max(0, myself >= 0 ? myself : members.findIndex((one) => !isDown(one)));
  const typed = (node: number, ...argv: string[]): WorldInput => ({
    type: 'console.command',
    console: 0,
    node,
    argv,
    follow: false,
  });
  return [
    ...staleLoginInputs(members),
    ...members.flatMap(({ open }, node) =>
      open
        .filter(({ peer }) => peer !== '')
        .map(({ slot, way, peer }) =>
          typed(node, 'CLUSTER', 'SETSLOT', String(slot), way.toUpperCase(), peer),
        ),
    ),
    ...lines
      .filter(({ flags, port }) => flags.has('handshake') && port > 0)
      .map(({ ip, port }) => typed(asked, 'CLUSTER', 'MEET', ip, String(port))),
    ...faultsOf(members, asked),
  ];
}

/** If the queried node suspects all others, it is far likelier that this one node is cut off. */
function faultsOf(members: readonly NodeLine[], asked: number): readonly WorldInput[] {
  const isCutOff = isIsolatedView(members);
  const others = [...members.keys()].filter((node) => node !== asked);
  const kills = members.flatMap((member, node): WorldInput[] =>
    isDown(member) && node !== asked && !(isCutOff && isSuspected(member))
      ? [{ type: 'node.kill', node }]
      : [],
  );
  if (!isCutOff || others.length === 0) return kills;
  return [...kills, { type: 'link.cut', from: [asked], to: others, ways: 'both', clients: false }];
}
