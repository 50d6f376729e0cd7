/** Lists the steps of the recommended order: replicas, failovers, old masters, Sentinels. */
import { hasPods } from '../../../formats/setup/supervisionOf.ts';
import { isSentinel } from '../../../protocol/deployment.ts';
import type { RunSetup } from '../../../protocol/RunSetup.ts';
import {
  NEW_MASTER,
  type PlannedStep,
  type UpgradeAction,
} from '../../../protocol/UpgradeReport.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';
import type { Layout, Shard } from '../Layout.ts';
import { optionsOf, podOf } from '../restarts/listRestarts.ts';

/** The pause must outlast the failover, and ends by itself if the operator is interrupted. */
const PAUSE_MS = 60_000;
const PING_PERIOD = 'repl-ping-replica-period';

/** @param pending the nodes that must be restarted */
export function planUpgrade(
  setup: RunSetup,
  layout: Layout,
  pending: readonly NodeIndex[],
): readonly PlannedStep[] {
  const masters = new Set(layout.shards.map(({ master }) => master));
  const sorted = pending.map((node) => podOf(setup, node).toSorted((a, b) => a - b));
  const pods = new Map(sorted.map((pod) => [pod[0], pod]));
  const kindOf = (pod: readonly NodeIndex[]): PlannedStep['kind'] => {
    if (pod.some((node) => masters.has(node))) return 'masters';
    return pod.every((node) => isSentinel(setup.processes[node])) ? 'sentinels' : 'replicas';
  };
  const restarts = (kind: PlannedStep['kind']): PlannedStep =>
    restartStep(
      kind,
      [...pods.values()].filter((pod) => kindOf(pod) === kind),
    );
  const last = restarts('masters');
  const failovers = layout.shards
    .filter(({ master }) => last.nodes.includes(master))
    .map((shard) => ({ shard, actions: failoverActions(setup, layout, shard) }))
    .filter(({ actions }) => actions.length > 0);
  const failover: PlannedStep = {
    kind: 'failover',
    nodes: failovers.map(({ shard }) => shard.master),
    actions: failovers.flatMap(({ actions }) => actions),
  };
  const steps = [restarts('replicas'), failover, last, restarts('sentinels')];
  return steps.filter(({ actions }) => actions.length > 0);
}

function restartStep(
  kind: PlannedStep['kind'],
  pods: readonly (readonly NodeIndex[])[],
): PlannedStep {
  const actions = pods.flatMap((nodes): UpgradeAction[] => [
    { type: 'restart', nodes },
    { type: 'wait', node: nodes[0] ?? 0, until: 'converged' },
  ]);
  return { kind, nodes: pods.flat(), actions };
}

/** The list is empty if nothing can fail the master over, so that it is restarted in place. */
export function failoverActions(
  setup: RunSetup,
  layout: Layout,
  shard: Shard,
): readonly UpgradeAction[] {
  const { master, replicas, sentinels } = shard;
  const beside = podOf(setup, master);
  // cluster-replica-no-failover forbids only an automatic failover.
  const successor = replicas.find(
    ({ node, ban }) => !beside.includes(node) && (layout.isCluster || ban === null),
  );
  const [sentinel] = sentinels;
  if (successor === undefined) return [];
  if (layout.isCluster)
    return [
      command(successor.node, 'CLUSTER', 'FAILOVER'),
      { type: 'wait', node: master, until: 'switched' },
      { type: 'wait', node: successor.node, until: 'converged' },
    ];
  if (sentinel === undefined) return [];
  const config = { ...setup.config, ...setup.processes[master]?.config };
  // Sentinel would leave the old master writable for about 10 s, and those writes would be lost. A
  // paused master still replicates pings, and one after the promotion would force a full sync.
  return [
    command(master, 'CONFIG', 'SET', PING_PERIOD, '3600'),
    command(master, 'CLIENT', 'PAUSE', String(PAUSE_MS), 'WRITE'),
    { type: 'wait', node: master, until: 'caughtUp' },
    command(sentinel.node, 'SENTINEL', 'FAILOVER', sentinel.name),
    { type: 'wait', node: master, until: 'switched' },
    command(master, 'REPLICAOF', ...NEW_MASTER),
    command(master, 'CLIENT', 'KILL', 'TYPE', 'normal'),
    command(master, 'CLIENT', 'UNPAUSE'),
    command(master, 'CONFIG', 'SET', PING_PERIOD, config[PING_PERIOD] ?? '10'),
    ...(hasPods(optionsOf(setup, master).supervisor) ? [] : [command(master, 'CONFIG', 'REWRITE')]),
    { type: 'wait', node: successor.node, until: 'converged' },
  ];
}

export function command(node: NodeIndex, ...argv: readonly string[]): UpgradeAction {
  return { type: 'command', node, argv };
}
