/** Proposes the commands that can repair replication outside a Cluster, with or without Sentinel. */
import { quoteArgument } from '../../../model/base/splitWords.ts';
import type { Symptom } from '../../../model/protocol/Diagnosis.ts';
import type { SentinelView } from '../../../model/protocol/sentinel/SentinelView.ts';
import type { NodeIndex, WorldInput } from '../../../model/protocol/WorldInput.ts';
import { PROMOTE_REPLICA } from '../../../model/protocol/runbookCommands.ts';
import { consoleCommand } from './consoleCommands.ts';
import { FEW, HEAL, runOn, type Proposal } from './Proposal.ts';
import { addressOf, configOf, newestFirst, type DiagnosisScene } from './DiagnosisScene.ts';

/** Number of replicas that are proposed for a promotion. */
const PROMOTIONS = 2;

export function replicationRemedies(scene: DiagnosisScene, symptom: Symptom): readonly Proposal[] {
  if (symptom.kind === 'divided') return unions(scene);
  const { views, masters, unlinkedReplicas, servers } = scene;
  const replicas = servers.filter((node) => !masters.includes(node));
  const candidates = newestFirst(unlinkedReplicas.length > 0 ? unlinkedReplicas : replicas, scene);
  const barred = replicas.filter((node) => configOf(node, scene).get('replica-priority') === '0');
  return [
    ...(symptom.kind === 'abandoned' ? [promote(symptom.node, scene)] : []),
    ...(views.length === 0 ? [] : runOn(barred, 'CONFIG SET replica-priority 100')),
    ...renameCommands(scene),
    ...sentinelFailover(scene),
    ...reattachReplicas(scene),
    ...candidates.slice(0, PROMOTIONS).map((node) => promote(node, scene)),
    ...unions(scene),
  ];
}

/** Proposes pointing the replicas that have no link at the running master of their shard. */
export function reattachReplicas(scene: DiagnosisScene): readonly Proposal[] {
  const { masters, unlinkedReplicas, views } = scene;
  const monitored = masters.filter((node) => views.some(({ address }) => address === node));
  return masters.flatMap((master) => {
    const shard = shardOf(master, scene);
    const [chosen] = [...monitored, ...masters].filter((node) => shard.includes(node));
    const replicas = unlinkedReplicas.filter((node) => shard.includes(node));
    return chosen === master ? runOn(replicas, replicaOf(master, scene)) : [];
  });
}

export function replicaOf(master: NodeIndex, scene: DiagnosisScene): string {
  return `REPLICAOF ${addressOf(master, scene)}`;
}

/**
 * Returns the commands that make a Sentinel monitor `master`, with the name and the settings of the
 * view `like`.
 */
export function monitorCommands(
  sentinel: NodeIndex,
  master: NodeIndex,
  like: SentinelView,
  scene: DiagnosisScene,
): readonly WorldInput[] {
  const own = scene.views.find(({ node, name }) => node === sentinel && name === like.name);
  if (own?.address === master) return [];
  const removal = own === undefined ? [] : [removeCommand(own)];
  return [...removal, ...addCommands(sentinel, master, like, scene)];
}

function removeCommand({ node, name }: SentinelView): WorldInput {
  return consoleCommand(node, `SENTINEL REMOVE ${quoteArgument(name)}`);
}

function addCommands(
  sentinel: NodeIndex,
  master: NodeIndex,
  like: SentinelView,
  scene: DiagnosisScene,
): readonly WorldInput[] {
  const name = quoteArgument(like.name);
  const options = [...sentinelOptions(like, scene)]
    .filter(([option, value]) => option !== 'quorum' && value !== '')
    .map(([option, value]) => `${option} ${quoteArgument(value)}`);
  return [
    `SENTINEL MONITOR ${name} ${addressOf(master, scene)} ${like.quorum}`,
    `SENTINEL SET ${name} ${options.join(' ')}`,
  ].map((line) => consoleCommand(sentinel, line));
}

/**
 * Returns the options of SENTINEL SET for a monitored master. A Sentinel does not report its
 * credentials, so these come from its configuration file.
 */
export function sentinelOptions(
  view: SentinelView,
  { setup }: DiagnosisScene,
): ReadonlyMap<string, string> {
  const configured = (option: string): string =>
    setup.processes[view.node]?.config?.[`sentinel ${option} ${view.name}`] ?? '';
  return new Map([
    ['quorum', String(view.quorum)],
    ['down-after-milliseconds', String(view.downAfterMs)],
    ['failover-timeout', String(view.failoverTimeoutMs)],
    ['parallel-syncs', String(view.parallelSyncs)],
    ['auth-user', configured('auth-user')],
    ['auth-pass', configured('auth-pass')],
  ]);
}

/** The running servers of a node's shard, including the node itself. */
function shardOf(node: NodeIndex, { servers, summary }: DiagnosisScene): readonly NodeIndex[] {
  return servers.filter(
    (other) => summary.nodes[other]?.presentShard === summary.nodes[node]?.presentShard,
  );
}

/** Prefers a Sentinel that has marked its master as down, or whose master is no longer one. */
function sentinelFailover({ views, masters }: DiagnosisScene): readonly Proposal[] {
  const view =
    views.find(({ isSdown }) => isSdown) ??
    views.find(({ address }) => !masters.includes(address)) ??
    views[0];
  return view ? runOn([view.node], `SENTINEL FAILOVER ${quoteArgument(view.name)}`) : [];
}

/**
 * Proposes telling the Sentinels the new names of the commands that their failover needs. The failed
 * attempt would be repeated only after twice the failover-timeout, so the remedy also completes it.
 */
function renameCommands(scene: DiagnosisScene): readonly Proposal[] {
  const { views, observers, world, sentinels } = scene;
  const down = views.filter(({ isSdown }) => isSdown);
  const missing = observers
    .missingRenames(world)
    .filter(({ sentinel, name }) => sentinels.includes(sentinel) && name === down[0]?.name);
  const [first] = missing;
  if (first === undefined) return [];
  const name = quoteArgument(first.name);
  const inputs = missing.map(({ sentinel, command, newName }) =>
    consoleCommand(
      sentinel,
      `SENTINEL SET ${name} rename-command ${command} ${quoteArgument(newName)}`,
    ),
  );
  const own = down.filter((view) => view.name === first.name);
  const idle = own.find(({ step }) => step === 'none');
  // A Sentinel rejects SENTINEL FAILOVER while it waits for the replica that it has chosen.
  const completion = idle
    ? [consoleCommand(idle.node, `SENTINEL FAILOVER ${name}`)]
    : own
        .filter(({ promoted }) => promoted >= 0)
        .slice(0, 1)
        .map(({ promoted }) => consoleCommand(promoted, PROMOTE_REPLICA.join(' ')));
  const commands = [...new Set(missing.map(({ command }) => command))];
  return [{ remedy: { kind: 'renameCommands', commands }, inputs: [...inputs, ...completion] }];
}

/** Proposes promoting a replica and making the other replicas of its master replicate from it. */
function promote(node: NodeIndex, scene: DiagnosisScene): Proposal {
  const { masters, follows } = scene;
  const siblings = shardOf(node, scene).filter(
    (other) => other !== node && !masters.includes(other) && follows[other] === follows[node],
  );
  const led = siblings.map((other) => consoleCommand(other, replicaOf(node, scene)));
  return {
    remedy: { kind: 'promote', node },
    inputs: [consoleCommand(node, PROMOTE_REPLICA.join(' ')), ...led],
  };
}

/** Whether a network fault makes most Sentinels mark a running master as down. */
function isCutOff(master: NodeIndex, { views, summary }: DiagnosisScene): boolean {
  const flags = views.flatMap(({ address, isSdown, replicas }) =>
    address === master
      ? [isSdown]
      : replicas.flatMap(({ node, isDown }) => (node === master ? [isDown] : [])),
  );
  return summary.faults.length > 0 && 2 * flags.filter(Boolean).length > flags.length;
}

/**
 * Proposes, for each running master that is not the only master of its shard or that some Sentinel
 * does not monitor, making it the only master.
 */
function unions(scene: DiagnosisScene): readonly Proposal[] {
  const { masters, sentinels, views, follows, summary } = scene;
  const shardAt = (node: NodeIndex): number | undefined => summary.nodes[node]?.presentShard;
  const proposals = masters.flatMap((master): readonly Proposal[] => {
    const like = views.find(({ address }) => shardAt(address) === shardAt(master));
    // Masters of different shards are rivals if Sentinels report them under the same name.
    const named = views.filter(({ name }) => name === like?.name).map(({ address }) => address);
    const rivals = masters.filter((node) => named.includes(node));
    const others = [...new Set([...shardOf(master, scene), ...rivals])].filter(
      (node) => node !== master && follows[node] !== master,
    );
    // A Sentinel that keeps its entry can restore it on the others, so all remove theirs first.
    const entries = views.filter(({ name }) => name === like?.name);
    const removed = named.some((address) => address !== master) ? entries : [];
    const watching = sentinels
      .filter((one) => removed.length > 0 || !entries.some(({ node }) => node === one))
      .flatMap((one) => (like ? addCommands(one, master, like, scene) : []));
    if (watching.length === 0 && !others.some((node) => masters.includes(node))) return [];
    const following = others.map((node) => consoleCommand(node, replicaOf(master, scene)));
    const remedy = { kind: 'unite', node: master } as const;
    const inputs = [...removed.map(removeCommand), ...following, ...watching];
    if (!isCutOff(master, scene)) return [{ remedy, inputs }];
    const sequence = { kind: 'sequence', first: HEAL.remedy, second: remedy } as const;
    return [{ remedy: sequence, inputs: [...HEAL.inputs, ...inputs] }];
  });
  return proposals.slice(0, FEW * 2);
}
