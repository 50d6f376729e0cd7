/** Plans the operations that change the members and roles of a cluster. */
import type { OperationOf } from '../../../model/protocol/Operation.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { clusterFailover } from '../../../model/protocol/runbookCommands.ts';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { policyOf } from '../clients/policyOf.ts';
import type { World } from '../kernel/World.ts';
import { isResponsive } from '../observers/reachability.ts';
import { openSlots } from '../observers/openSlots.ts';
import { listSlotHolders } from '../observers/refusedRemovals.ts';
import type { OperationLine, PlannedStep } from '../operator/OperationState.ts';
import {
  canTalk,
  clusterAt,
  isAlive,
  isMasterNode,
  masterNodeOf,
  presentNodes,
} from '../topology/identity.ts';
import {
  findEntry,
  idOf,
  knows,
  listPeers,
  listSlotOwners,
  requireClusterMaster,
} from './clusterNodes.ts';
import {
  checkHasSynced,
  check,
  checkRole,
  clusterTool,
  INFO_REPLICATION,
  scriptOnly,
  send,
  sendTolerating,
  sleep,
  startComment,
  step,
  waitFor,
  waitForAgreement,
  waitForSync,
} from './lines.ts';
import {
  addressOf,
  endpointOf,
  listReplicas,
  listServers,
  OperationRefused,
  requireRunning,
  requireSource,
} from './nodes.ts';
import { SYNC_US } from './shellText.ts';
import { shutdownStep } from './shutdownStep.ts';
import { planPreparation, rebalanceStep } from './slotSteps.ts';

/** Redis abandons a manual failover after this time. */
const MANUAL_FAILOVER_US = 5 * SECOND_US;

function waitForView(world: World, nodes: readonly NodeIndex[], pattern: string): OperationLine {
  return waitFor(world, nodes, ['CLUSTER', 'NODES'], { pattern });
}

function isAlone(world: World, node: NodeIndex): boolean {
  return clusterAt(world, node)?.known.length === 1;
}

function meetLines(world: World, node: NodeIndex, member: NodeIndex): readonly OperationLine[] {
  if (knows(world, node, member) && knows(world, member, node)) return [];
  const { ip, port } = endpointOf(world, member);
  return [startComment(world, node), send(world, [node], ['CLUSTER', 'MEET', ip, port])];
}

function syncStep(
  world: World,
  node: NodeIndex,
  master: NodeIndex,
  peers: readonly NodeIndex[],
): PlannedStep {
  const id = idOf(world, master);
  const isFollowing = masterNodeOf(world, node) === master;
  return step(
    'sync',
    node,
    ...meetLines(world, node, master),
    waitForView(world, [node], `^${id} .*master`),
    send(world, isFollowing ? [] : [node], ['CLUSTER', 'REPLICATE', id]),
    waitForSync(world, [node]),
    // A master votes only for a replica that it knows.
    waitForView(world, peers, `^${idOf(world, node)} .*slave`),
  );
}

export function planJoin(world: World, node: NodeIndex): readonly PlannedStep[] {
  requireRunning(world, node);
  const entry = findEntry(world);
  const known = waitForView(world, listPeers(world, entry), `^${idOf(world, node)}`);
  return [step('join', node, ...meetLines(world, node, entry), known)];
}

/** The replicas join before the slots move, so that the moved keys always have a replica. */
export function planShard(
  world: World,
  { node, replicas }: OperationOf<'addShard'>,
): readonly PlannedStep[] {
  const preparation = planPreparation(world);
  const entry = findEntry(world);
  const master = requireClusterMaster(world, node);
  const peers = listPeers(world, entry);
  const missing = replicas.filter(
    (one) => one !== master && isMasterNode(world, one) && !world.processes[one]?.isRemoved,
  );
  for (const replica of missing) requireRunning(world, replica);
  // Unlike CLUSTER MEET, `add-node` also copies the cluster's functions.
  const addNode = clusterTool(world, entry, [
    'add-node',
    addressOf(world, master),
    addressOf(world, entry),
  ]);
  // A stopped `add-node` may have sent its CLUSTER MEET, and a second one would reject the node.
  const isMeeting = clusterAt(world, master)?.handshakes.length !== 0;
  const meet = isMeeting
    ? meetLines(world, master, entry)
    : [startComment(world, master), waitForAgreement(world, entry), addNode];
  const join = step(
    'join',
    master,
    ...(isAlone(world, master) ? meet : []),
    waitForView(world, peers, `^${idOf(world, master)}`),
    waitFor(world, [master], ['CLUSTER', 'INFO'], { pattern: 'cluster_state:ok' }),
  );
  return [
    ...preparation,
    ...(listSlotOwners(world).includes(master) ? [] : [join]),
    ...missing.map((replica) => syncStep(world, replica, master, peers)),
    spreadStep(world, entry, master),
  ];
}

/** redis-cli leaves out an empty master that it cannot reach, and still reports success. */
function spreadStep(world: World, entry: NodeIndex, subject: NodeIndex): PlannedStep {
  const owners = listSlotOwners(world);
  const empty = (subject < 0 ? listPeers(world, entry) : [subject]).filter(
    (node) => isMasterNode(world, node) && !owners.includes(node),
  );
  const hasSlots = check(world, empty, ['CLUSTER', 'NODES'], 'myself.*connected [0-9]');
  const { lines } = rebalanceStep(world, entry, subject, ['--cluster-use-empty-masters']);
  return step('moveSlots', subject, ...lines, scriptOnly(hasSlots));
}

export function planRebalance(world: World): readonly PlannedStep[] {
  return [...planPreparation(world), spreadStep(world, findEntry(world), -1)];
}

export function planClusterReplica(
  world: World,
  node: NodeIndex,
  source: NodeIndex,
): readonly PlannedStep[] {
  requireRunning(world, node);
  requireSource(world, node, source);
  const master = requireClusterMaster(world, source);
  if (master === node) throw new OperationRefused('cycle', source);
  // A replica cannot have replicas in a cluster, so those of an empty master move with it.
  return [...listReplicas(world, node), node].map((one) =>
    syncStep(world, one, master, listPeers(world, master)),
  );
}

export function planClusterPromotion(
  world: World,
  { node, how }: OperationOf<'promote'>,
): readonly PlannedStep[] {
  requireRunning(world, node);
  if (isMasterNode(world, node)) return [];
  const id = idOf(world, node);
  const old = masterNodeOf(world, node);
  const peers = listPeers(world, node);
  const followers = peers.filter(
    (one) => one !== node && (one === old || masterNodeOf(world, one) === old),
  );
  const waitsForMaster = how === undefined && isAlive(world, old) && canTalk(world, node, old);
  const isReady = { pattern: 'master_link_status:up|role:master' };
  return [
    // An election that is already under way may promote the replica before any of these lines.
    step(
      'promote',
      node,
      waitFor(world, waitsForMaster ? [node] : [], INFO_REPLICATION, isReady, SYNC_US),
      waitForView(
        world,
        waitsForMaster ? peers : [],
        // A peer may still list a recently demoted node as a master without slots.
        `^${id} .*( ${idOf(world, old)}|master.* - .*connected [0-9])`,
      ),
      ...(how === undefined ? [] : [checkHasSynced(world, node)]),
      sendTolerating(world, [node], clusterFailover(how), 'to a replica'),
      waitFor(world, [node], INFO_REPLICATION, { pattern: 'role:master' }, MANUAL_FAILOVER_US),
    ),
    step(
      'repoint',
      node,
      waitForView(world, followers, `myself.* ${id}`),
      waitForSync(world, followers),
    ),
  ];
}

export function planClusterRemoval(
  world: World,
  nodes: readonly NodeIndex[],
): readonly PlannedStep[] {
  const owners = listSlotOwners(world);
  const staying = owners.filter((node) => !nodes.includes(node));
  const holders = listSlotHolders(owners, openSlots(world));
  const drained = nodes.filter((node) => holders.has(node));
  const entry = findEntry(world, nodes);
  const orphans = nodes
    .flatMap((node) => listReplicas(world, node))
    .filter((node) => !nodes.includes(node));
  const homes = staying
    .filter((node) => isResponsive(world, node))
    .toSorted((a, b) => listReplicas(world, a).length - listReplicas(world, b).length);
  // A replica refuses to forget its own master, so the replicas leave first.
  const ordered = nodes.toSorted(
    (a, b) => Number(isMasterNode(world, a)) - Number(isMasterNode(world, b)),
  );
  return [
    ...planDrain(world, entry, drained),
    ...orphans.map((node, at) => syncStep(world, node, homes[at % homes.length] ?? entry, [])),
    ...ordered.flatMap((node) => planDeparture(world, entry, node, nodes)),
  ];
}

function planDrain(
  world: World,
  entry: NodeIndex,
  masters: readonly NodeIndex[],
): readonly PlannedStep[] {
  const [first] = masters;
  if (first === undefined) return [];
  const weights = masters.map((node) => `${idOf(world, node)}=0`);
  const { lines } = rebalanceStep(world, entry, first, ['--cluster-weight', ...weights]);
  // The pause lets the clients refresh their slot maps while the master can still redirect them.
  // go-redis does not refresh its map when a node is gone, so the pause also covers the map's age.
  const pause = sleep(1 + (policyOf(world).map.ageMs ?? 0) / 1_000);
  return [...planPreparation(world), step('moveSlots', first, ...lines, pause)];
}

/** `del-node` needs a reply from the node that leaves, and hangs on any node that does not reply. */
function planDeparture(
  world: World,
  entry: NodeIndex,
  node: NodeIndex,
  leaving: readonly NodeIndex[],
): readonly PlannedStep[] {
  const id = idOf(world, node);
  const isSilent = (one: NodeIndex): boolean =>
    knows(world, entry, one) && !isResponsive(world, one);
  const isRunning = isResponsive(world, node);
  const shutdown = shutdownStep(world, node);
  // Like `del-node`, this check spares a node that a failover has given slots in the meantime.
  const hasNoSlots = check(
    world,
    isRunning ? [node] : [],
    ['CLUSTER', 'NODES'],
    'myself.*connected$',
  );
  // Without its master, a replica may have the only copy of the data.
  const masters = [masterNodeOf(world, node)].filter(
    (one) => isRunning && !leaving.includes(one) && isResponsive(world, one),
  );
  const hasMaster = scriptOnly(checkRole(world, masters, 'master'));
  if (isRunning && knows(world, entry, node) && !presentNodes(world).some(isSilent))
    return [
      step(
        'forget',
        node,
        hasMaster,
        clusterTool(world, entry, ['del-node', addressOf(world, entry), id]),
      ),
      // Only the script needs the check, because the operation ends if `del-node` refuses.
      step('shutdown', node, scriptOnly(hasNoSlots), ...shutdown.lines),
    ];
  const others = listServers(world).filter(
    (one) => !leaving.includes(one) && knows(world, one, node),
  );
  return [
    step('shutdown', node, hasMaster, hasNoSlots, ...shutdown.lines),
    step('forget', node, sendTolerating(world, others, ['CLUSTER', 'FORGET', id], 'Unknown node')),
  ];
}
