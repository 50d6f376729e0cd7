/** SENTINEL FAILOVER names no replica, so the chosen one alone has the best priority until it is promoted. */
import type { NodeIndex } from '../../../model/protocol/NodeIndex.ts';
import { nodeAt } from '../sentinel/addresses.ts';
import type { ClientTarget, OperationLine, PlannedStep } from '../operator/OperationState.ts';
import type { ServerState } from '../server/ServerState.ts';
import type { World } from '../kernel/World.ts';
import { isResponsive } from '../observers/reachability.ts';
import { canTalk } from '../topology/identity.ts';
import { configText } from '../server/config/config.ts';
import { announcedEndpointOf, listReplicas } from './nodes.ts';
import { findRecord } from './monitoring.ts';
import { step, waitFor, waitForFailoverEnd } from './lines.ts';
import { setTemporaryConfig } from './undo.ts';
import { resolveName } from '../network/names.ts';

const BEST = '1';
const SECOND_BEST = '2';

export function planPreference(
  world: World,
  node: NodeIndex,
  sentinel: NodeIndex,
  { name, master }: ClientTarget,
): Record<'prefer' | 'restore', PlannedStep> {
  const record = findRecord(world, sentinel, name);
  const isFailingOver = (record?.failoverState ?? 'none') !== 'none';
  const known = new Map(record?.replicas.map((one) => [nodeAt(world, one), one]));
  const others = [...new Set([...listReplicas(world, master), ...known.keys()])].filter(
    // A Sentinel that is still finishing a failover lists the new master among the replicas.
    (one) => one !== node && one !== master,
  );
  const eligible = others.filter(
    (one) => isResponsive(world, one) && canTalk(world, one, sentinel),
  );
  const priorityOf = (one: NodeIndex): string =>
    configText(world.servers[one] as ServerState, 'replica-priority');
  const chosen = others.length > 0 || priorityOf(node) === '0' ? [node] : [];
  const tied = eligible.filter((one) => priorityOf(one) === BEST);
  // A Sentinel reads the priorities only every 10 s, so it may remember an earlier promotion's.
  const outdated = eligible.filter(
    (one) => !tied.includes(one) && String(known.get(one)?.slavePriority) === BEST,
  );
  const futureNameOf = (one: NodeIndex): string => {
    const { ip, port } = announcedEndpointOf(world, one);
    const keepsHostname = world.servers[sentinel]?.sentinel?.announceHostnames === true;
    return `${keepsHostname ? ip : resolveName(world, ip).ip}:${port}`;
  };
  const waitUntilListed = (one: NodeIndex, pattern: string): OperationLine =>
    waitFor(world, [sentinel], ['SENTINEL', 'REPLICAS', name], {
      replica: known.get(one)?.name ?? futureNameOf(one),
      pattern,
    });
  const waitUntilSeen = (one: NodeIndex, priority: string): OperationLine =>
    waitUntilListed(one, `^slave-priority ${priority}$`);
  // A node that has just been demoted has closed its connections, and a Sentinel promotes no disconnected replica.
  const isDisconnected = known.get(node)?.link.isDisconnected === true;
  const priorities = [
    ...tied.map((one) => setTemporaryConfig(world, one, 'replica-priority', SECOND_BEST)),
    ...chosen.map((one) => setTemporaryConfig(world, one, 'replica-priority', BEST)),
  ];
  return {
    prefer: step(
      'prefer',
      node,
      ...(isFailingOver ? [waitForFailoverEnd(world, sentinel, name)] : []),
      ...(isDisconnected ? [waitUntilListed(node, '^flags slave$')] : []),
      ...priorities.flatMap(({ change }) => change),
      ...chosen.map((one) => waitUntilSeen(one, BEST)),
      ...tied.map((one) => waitUntilSeen(one, SECOND_BEST)),
      ...outdated.map((one) => waitUntilSeen(one, priorityOf(one))),
    ),
    restore: step('restorePriority', node, ...priorities.flatMap(({ restore }) => restore)),
  };
}
