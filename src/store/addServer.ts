/**
 * One more redis-server or Sentinel for the running world, on a machine of its own. In a cluster a server is introduced to
 * the others by a command that the console shows, as `redis-cli --cluster add-node` does, and owns no slots yet; without
 * Cluster it becomes a replica of whoever is the master now.
 */
import { isSentinel } from '../protocol/deployment.ts';
import { hostIp, shardLetter } from '../formats/setup/expandSetup.ts';
import type { NodeCard } from '../protocol/Summary.ts';
import { mastersNamed } from '../formats/setup/mastersNamed.ts';
import type { SentinelView } from '../protocol/sentinel/SentinelView.ts';
import type { ProcessAddInput } from '../protocol/WorldInput.ts';
import { giveInput } from './actions.ts';
import { latestOf, masterToCopy } from './masterToCopy.ts';
import { factsOfNow, isRunningMaster } from './nodeFacts.ts';
import { typeAt } from './console/openConsoleLine.ts';
import { isClusterRun, runStore } from './run.ts';
import { selectionStore, selectNode } from './selection.ts';

const FIRST_PORT = 7_000;

type Known = Pick<NodeCard, 'name' | 'ip' | 'port' | 'shard' | 'kind'>;

/** The first that nobody has, from a place in the list on. */
function free<T>(make: (at: number) => T, taken: readonly T[], from: number): T {
  let at = from;
  while (taken.includes(make(at))) at++;
  return make(at);
}

/** A machine and a port that nobody has. */
function freePlace(cards: readonly Known[]): { readonly ip: string; readonly port: number } {
  const addresses = cards.map(({ ip }) => ip);
  const ports = cards.map(({ port }) => port);
  return {
    ip: free(hostIp, addresses, cards.length),
    port: free((at) => FIRST_PORT + at, ports, cards.length),
  };
}

/**
 * The newcomer gets the next name, machine and port that nobody has.
 *
 * @param master whom it replicates from its start on; null = it is empty and knows nobody
 */
export function newServer(cards: readonly Known[], master: Known | null): ProcessAddInput {
  const names = cards.map(({ name }) => name);
  const shards = Math.max(-1, ...cards.map(({ shard }) => shard)) + 1;
  // After a failover the master has a replica's name.
  const first = cards.find(({ shard }) => shard === master?.shard)?.name ?? '';
  const nameOf = (at: number): string => (master === null ? shardLetter(at) : `${first}/${at}`);
  const { ip, port } = freePlace(cards);
  return {
    type: 'process.add',
    process: {
      kind: 'server',
      name: free(nameOf, names, master === null ? shards : 1),
      shard: master?.shard ?? shards,
      port,
      ...(master === null ? {} : { config: { replicaof: `${master.ip} ${master.port}` } }),
    },
    on: { ip },
  };
}

export async function addServer(): Promise<void> {
  const run = runStore.getState();
  const { nodes = [], sentinels = [] } = run.summary ?? {};
  const facts = factsOfNow();
  const isCluster = isClusterRun(run);
  const chosen = selectionStore.getState().node;
  const source = isCluster ? null : masterToCopy({ cards: nodes, facts, sentinels }, chosen);
  const input = newServer(nodes, nodes[source ?? -1] ?? null);
  if (!(await giveInput(input))) return;
  selectWhenThere(nodes.length);
  const host = facts.findIndex((one) => isRunningMaster(one) && one.slots > 0);
  if (isCluster && 'ip' in input.on)
    await typeAt(host, `CLUSTER MEET ${input.on.ip} ${input.process.port}`);
}

/** Lines of a sentinel.conf that are true of one Sentinel, or were at its time. */
const ITS_OWN = /^sentinel (myid|known-|announce-|(current|config|leader)-epoch)/;

/**
 * One more Sentinel. It is told what the first one was told at its start, but where the masters and their replicas are now;
 * through them it finds the others.
 *
 * @param told the first one's configuration
 * @param views what the Sentinels that run believe of each master
 * @param masters those that run, for want of a Sentinel that knows
 */
export function newSentinel(
  cards: readonly Known[],
  told: Readonly<Record<string, string>>,
  views: readonly SentinelView[],
  masters: readonly Known[],
): ProcessAddInput {
  const names = cards.map(({ name }) => name);
  const config = Object.fromEntries(Object.entries(told).filter(([line]) => !ITS_OWN.test(line)));
  for (const { line, name, ip, port, quorum } of mastersNamed(told)) {
    const view = latestOf(views.filter((each) => each.name === name));
    const shard = cards.find((card) => card.ip === ip && card.port === port)?.shard;
    const master = cards[view?.address ?? -1] ?? masters.find((card) => card.shard === shard);
    if (master !== undefined) config[line] = `${master.ip} ${master.port} ${quorum}`;
    for (const { node } of view?.replicas ?? []) {
      const replica = cards[node];
      if (replica === undefined || replica === master) continue;
      config[`sentinel known-replica ${name} ${replica.ip} ${replica.port}`] = '';
    }
  }
  const { ip, port } = freePlace(cards);
  const name = free((at) => `S${at}`, names, 1);
  return {
    type: 'process.add',
    process: { kind: 'sentinel', name, shard: -1, port, config },
    on: { ip },
  };
}

export async function addSentinel(): Promise<void> {
  const { summary, setup } = runStore.getState();
  const first = setup?.processes.find(isSentinel);
  if (summary === null || first === undefined) return;
  const { nodes, sentinels } = summary;
  const facts = factsOfNow();
  const masters = nodes.filter((_, node) => isRunningMaster(facts[node]));
  const input = newSentinel(nodes, first.config ?? {}, sentinels, masters);
  if (await giveInput(input)) selectWhenThere(nodes.length);
}

/** The page hears of the newcomer with the next summary. */
function selectWhenThere(node: number): void {
  const { generation } = runStore.getState();
  const stop = runStore.subscribe((run) => {
    const isThere = (run.summary?.nodes.length ?? 0) > node;
    if (run.generation === generation && !isThere) return;
    stop();
    if (run.generation === generation) selectNode(node);
  });
}
