/** Plans the promotion of a replica without Cluster: by the Sentinels if any are running. */
import type { OperationOf } from '../../../model/protocol/Operation.ts';
import type { NodeIndex } from '../../../model/protocol/WorldInput.ts';
import {
  failoverTo,
  PROMOTE_REPLICA,
  replicateFrom,
  sentinelFailover,
} from '../../../model/protocol/runbookCommands.ts';
import { isRejectedByProtectedMode } from '../commands/connection/locality.ts';
import type { World } from '../kernel/World.ts';
import { canPauseWrites } from '../observers/failover/riskyPromotions.ts';
import type { ClientTarget, OperationLine, PlannedStep } from '../operator/OperationState.ts';
import {
  canTalk,
  isAlive,
  isMasterNode,
  masterNodeOf,
  replicationChain,
} from '../topology/identity.ts';
import {
  check,
  checkHasSynced,
  checkRole,
  INFO_REPLICATION,
  saveConfig,
  scriptOnly,
  send,
  sendTolerating,
  step,
  waitFor,
  waitForSync,
} from './lines.ts';
import {
  findRecord,
  findTarget,
  listConnectedReplicas,
  listWatchers,
  waitForReplicas,
} from './monitoring.ts';
import {
  addressOf,
  endpointOf,
  isSameShard,
  listReplicas,
  listServers,
  OperationRefused,
  requireRunning,
  announcedEndpointOf,
} from './nodes.ts';
import { planPause } from './pauseWrites.ts';
import { planClients } from './pointClients.ts';
import { replicateLines } from './replicationSteps.ts';
import { planPreference } from './preferReplica.ts';
import { cliText, quote, SHORT_US, SYNC_US } from './shellText.ts';
import { KEEP_CHANGES } from './undo.ts';
import { isBoundTo } from '../network/listeners.ts';

const IS_MASTER = { pattern: 'role:master' };

export function planPromotion(
  world: World,
  operation: OperationOf<'promote'>,
): readonly PlannedStep[] {
  const { node, how } = operation;
  requireRunning(world, node);
  const target = findTarget(world, node);
  if (how === undefined && target?.sentinels.some((one) => isAlive(world, one)))
    return isMasterNode(world, node) ? [] : planWithSentinel(world, node, target);
  const old = replicationChain(world, node).at(-1) as NodeIndex;
  // An interrupted promotion may have left the other replicas attached to the demoted master.
  const former = isMasterNode(world, node) ? world.servers[node]?.replication.syncedWith : old;
  // After a takeover, a running old master keeps its data, which may include unreplicated writes.
  const followers = listServers(world).filter((one) => {
    if (one === node || !isSameShard(world, one, node)) return false;
    if (isMasterNode(world, one)) return one === old && how !== 'takeover';
    const source = masterNodeOf(world, one);
    return source === old || source === former || !isAlive(world, source);
  });
  const { ip, port } = endpointOf(world, node);
  return [
    step(
      'promote',
      node,
      ...(old === node && isMasterNode(world, node) ? [] : promoteLines(world, operation, old)),
      saveConfig(world, [node]),
    ),
    ...(target?.sentinels.length === 0 ? planClients(world, [{ ...target, master: node }]) : []),
    step(
      'repoint',
      node,
      scriptOnly(checkRole(world, followers.length > 0 ? [node] : [], 'master')),
      send(world, followers, replicateFrom(ip, port)),
      saveConfig(world, followers),
      waitForSync(
        world,
        followers.filter((one) => canTalk(world, one, node)),
      ),
    ),
  ];
}

function promoteLines(
  world: World,
  { node, how }: OperationOf<'promote'>,
  old: NodeIndex,
): readonly OperationLine[] {
  if (how === 'takeover') return takeoverLines(world, node, old);
  if (!isAlive(world, old)) throw new OperationRefused('noMaster', node);
  const { ip, port } = announcedEndpointOf(world, node);
  if (rejectsMaster(world, node, old)) throw new OperationRefused('rejectsMaster', node);
  const hasEnded = { pattern: 'master_failover_state:no-failover' };
  const failover = failoverTo(ip, port, how === 'force');
  const start = [
    ...replicateLines(world, masterNodeOf(world, node) === old ? [] : [node], old),
    scriptOnly(checkRole(world, [old], 'master')),
    waitFor(world, [old], INFO_REPLICATION, { pattern: `ip=${ip},port=${port},state=online` }),
    scriptOnly(check(world, [old], INFO_REPLICATION, hasEnded.pattern)),
    abortOnFailure(world, node, old),
    // The command of a stopped promotion may still be in flight.
    {
      ...sendTolerating(world, [old], failover, 'already in progress'),
      text: send(world, [old], failover).text,
    },
  ];
  const running = world.servers[old]?.replication.failover;
  return [
    ...(running?.host === ip && running.port === port ? [abortOnFailure(world, node, old)] : start),
    {
      ...waitFor(world, [old], INFO_REPLICATION, hasEnded),
      // Writes are paused meanwhile, so the script aborts as early as the runbook does.
      text: waitFor(world, [old], INFO_REPLICATION, hasEnded, SHORT_US).text,
    },
    checkRole(world, [node], 'master'),
    scriptOnly(checkRole(world, [old], 'slave')),
    KEEP_CHANGES,
  ];
}

/** FAILOVER keeps writes paused for as long as the old master cannot connect to its replica. */
function rejectsMaster(world: World, node: NodeIndex, old: NodeIndex): boolean {
  const { ip } = endpointOf(world, node);
  const server = world.servers[node];
  const from = world.processes[old]?.host;
  if (!server || from === undefined) return false;
  return !isBoundTo(world, node, ip, from) || isRejectedByProtectedMode(world, server, from, ip);
}

function takeoverLines(world: World, node: NodeIndex, old: NodeIndex): readonly OperationLine[] {
  const isLinkDown = world.servers[node]?.replication.link !== 'connected';
  return [
    scriptOnly(old === node ? '' : `stop_old_master ${quote(addressOf(world, old))}`),
    scriptOnly(check(world, isLinkDown ? [node] : [], INFO_REPLICATION, 'master_link_status:down')),
    checkHasSynced(world, node),
    send(world, [node], PROMOTE_REPLICA),
  ];
}

/** The replica may have been promoted. It is demoted only if the old master has its role again. */
function abortOnFailure(world: World, node: NodeIndex, old: NodeIndex): OperationLine {
  const { ip, port } = endpointOf(world, old);
  const lines = [
    'abort_failover() {',
    `  allow 'No failover in progress' ${cliText(world, old)} FAILOVER ABORT`,
    `  ${checkRole(world, [old], 'master').text}`,
    `  ${send(world, [node], replicateFrom(ip, port)).text}`,
    '}',
    'on_failure abort_failover',
  ];
  return scriptOnly(lines.join('\n'));
}

function planWithSentinel(
  world: World,
  node: NodeIndex,
  target: ClientTarget,
): readonly PlannedStep[] {
  const { name, master } = target;
  const epochAt = (one: NodeIndex): number => findRecord(world, one, name)?.configEpoch ?? 0;
  const watchers = listWatchers(world, target, node);
  const [sentinel] = watchers.toSorted((a, b) => epochAt(b) - epochAt(a));
  if (sentinel === undefined) throw new OperationRefused('noSentinel', node);
  const siblings = listReplicas(world, master).filter((one) => one !== node);
  const isChained = isAlive(world, master) && masterNodeOf(world, node) !== master;
  const { prefer, restore } = planPreference(world, node, sentinel, target);
  const paused = canPauseWrites(world, node, master)
    ? planPause(world, node, sentinel, target)
    : null;
  const hasReplica = waitFor(world, [sentinel], ['SENTINEL', 'REPLICAS', name], {
    pattern: '^runid .',
  });
  const count = [master, ...siblings].filter(
    (one) => isAlive(world, one) && canTalk(world, one, node),
  ).length;
  const online = count + listConnectedReplicas(world, node).length;
  return [
    step('sync', node, ...replicateLines(world, isChained ? [node] : [], master)),
    prefer,
    ...(paused ? [{ ...paused.pause, lines: [hasReplica, ...paused.pause.lines] }] : []),
    step(
      'promote',
      node,
      ...(paused ? [] : [hasReplica]),
      ...(paused || isChained ? [] : [checkHasSynced(world, node)]),
      send(world, [sentinel], sentinelFailover(name)),
      waitFor(world, [node], INFO_REPLICATION, IS_MASTER),
    ),
    ...(paused ? [paused.demote] : []),
    restore,
    step(
      'repoint',
      node,
      KEEP_CHANGES,
      waitFor(world, [node], INFO_REPLICATION, { pattern: 'state=online', count: online }, SYNC_US),
      waitFor(world, watchers, ['SENTINEL', 'MASTER', name], { pattern: '^flags master$' }),
      ...waitForReplicas(world, watchers, name, count),
    ),
  ];
}
