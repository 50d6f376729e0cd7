/**
 * Finds recorded writes in the data itself: in memory, in files, and on the nodes that answer a
 * client's read.
 */
import { listMachines } from '../../src/simulator/engine/observers/reachability.ts';
import {
  type World,
  copyWorld,
  createTraceSink,
  giveInput,
  runEvents,
} from '../../src/simulator/engine/index.ts';
import { hasOtherServers } from '../../src/simulator/engine/kernel/Installation.ts';
import type { ServerState } from '../../src/simulator/engine/server/ServerState.ts';
import { policyOf } from '../../src/simulator/engine/supervisor/policies.ts';
import { supervisionOf } from '../../src/model/formats/setup/supervisionOf.ts';
import type { LiveWorld } from '../../src/playback/host/live/LiveWorld.ts';
import { holdsData } from '../../src/model/protocol/deployment.ts';
import { SERVER_NAMES } from '../../src/model/protocol/servers/serverNames.ts';
import type { ExternalClients } from './ExternalClients.ts';
import type { Trace, JobCommand } from './jobs.ts';

const LOAD_US = 100_000;

export function isPresent({ effects }: JobCommand, has: (trace: Trace) => boolean): boolean {
  return effects.every((traces) => traces.some(has));
}

export function hasTrace(server: ServerState | null | undefined, trace: Trace): boolean {
  const entry = server?.keyspace.databases[trace.db]?.get(trace.key);
  return entry !== undefined && trace.isIn(entry.value);
}

export function runningServers(world: World): readonly ServerState[] {
  return world.servers.flatMap((server, node) =>
    server !== null && world.processes[node]?.state === 'running' ? [server] : [],
  );
}

/**
 * Returns every dataset that exists now, or that a node would have after executing the commands
 * that it has received or after loading one of its files.
 *
 * @param servers by default also the removed nodes, whose files stay on their disks
 */
export function allDataSets(
  world: World,
  servers = world.processes.filter(holdsData).map(({ index }) => index),
): readonly (ServerState | null)[] {
  // Nodes on one machine cannot be partitioned from each other and would change each other's data,
  // so let only one node per machine run at a time.
  const hostOf = (node: number): number | undefined => world.processes[node]?.host;
  const turnOf = (node: number): number =>
    servers.filter((other) => other < node && hostOf(other) === hostOf(node)).length;
  const turns = [...new Set(servers.map(turnOf))].map((turn) =>
    servers.filter((node) => turnOf(node) === turn),
  );
  const resumed = turns.flatMap((turn) =>
    inIsolation(world, (copy) => {
      for (const node of copy.processes.keys())
        giveInput(copy, { type: turn.includes(node) ? 'node.resume' : 'node.pause', node });
    }),
  );
  // A file that its own node cannot read may still be loaded by another server, which a lab's restart cannot choose.
  const readers =
    hasOtherServers(world) && world.lab === undefined
      ? SERVER_NAMES.map((server) => ({ server, config: 'repaired' as const }))
      : [{}];
  const starts = readers.flatMap((reader) =>
    ['yes', 'no'].map((appendonly) => ({ ...reader, directives: `--appendonly ${appendonly}` })),
  );
  const loaded = turns.flatMap((turn) =>
    starts.flatMap((start) =>
      inIsolation(world, (copy) => {
        // Set the power state directly. Powering on a machine would start its processes, which
        // might immediately rewrite a file.
        for (const machine of copy.machines) machine.isUp = true;
        for (const node of copy.processes.keys()) giveInput(copy, { type: 'node.kill', node });
        // A cluster node that cannot write its nodes.conf exits before it loads any data.
        for (const node of turn) giveInput(copy, { type: 'disk.free', node });
        // With nodes.conf, a server may delete the keys of a moved slot after it has loaded them.
        copy.nodesConf = copy.nodesConf.map(() => ({ shared: null }));
        for (const node of turn)
          giveInput(copy, { type: 'node.restart', node, files: 'kept', ...start });
      }),
    ),
  );
  return [...world.servers, ...resumed, ...loaded];
}

function inIsolation(world: World, act: (copy: World) => void): readonly (ServerState | null)[] {
  const copy = copyWorld(world, createTraceSink(false));
  const nodes = [...copy.servers.keys()];
  const machines = listMachines(copy);
  disableSupervisor(copy);
  for (const node of nodes) {
    const to = nodes.filter((other) => machines[other] !== machines[node]);
    giveInput(copy, { type: 'link.cut', from: [node], to, ways: 'both', clients: true });
  }
  // A resumed node can execute the commands that it has received, and then exit on a pending SIGTERM.
  const before = [...copy.servers];
  act(copy);
  runEvents(copy, copy.nowUs + LOAD_US, Infinity);
  return copy.servers.map((server, node) => server ?? before[node] ?? null);
}

/** The supervisor would restart processes and delete their files while the copy is examined. */
export function disableSupervisor({ supervisor, shared, terminals, lab }: World): void {
  // In a lab, running lines, services and a shutdown in progress would also start and stop servers.
  for (const process of terminals?.system.processes.values() ?? []) process.isStopped = true;
  for (const machine of lab?.machines ?? []) if (machine.state === 'stopping') machine.state = 'up';
  for (const { container } of lab?.machines ?? [])
    if (container) {
      const policy = { ...container.policy, restartsAfter: [] };
      Object.assign(container, { policy }, container.phase === 'waiting' && { phase: 'stopped' });
    }
  if (supervisor === undefined) return;
  const options = supervisionOf({ ...shared.setup, supervision: {} });
  const policy = policyOf(options);
  supervisor.rollouts = [];
  supervisor.tasks.clear();
  for (const container of supervisor.containers)
    Object.assign(container, { options, policy, afterExit: 'restart', stamp: container.stamp + 1 });
}

/**
 * Returns, for each key, the masters that answer a client's read without an error. With Sentinels,
 * only the masters that they report count.
 */
export function answeringMasters(
  live: LiveWorld,
  clients: ExternalClients,
  keys: readonly string[],
): ReadonlyMap<string, readonly number[]> {
  const found = new Map(keys.map((key) => [key, [] as number[]]));
  const reads = keys.map((key) => ['EXISTS', key]);
  for (const { index, role } of live.nodes()) {
    if (role !== 'master' || keys.length === 0) continue;
    for (const [at, reply] of clients.ask(index, ...reads).entries()) {
      const key = keys[at] as string;
      const port = reply instanceof Error ? /^ASK .*:(\d+)$/.exec(reply.message)?.[1] : undefined;
      if (!(reply instanceof Error)) found.get(key)?.push(index);
      // Skip the key after CLUSTERDOWN. This master may be the key's real owner even though it
      // rejects the read, while a master that does answer may belong to another cluster.
      else if (reply.message === 'CLUSTERDOWN The cluster is down') found.delete(key);
      if (port === undefined) continue;
      const target = live.ports().indexOf(Number(port));
      if (typeof clients.ask(target, ['ASKING'], ['EXISTS', key])[1] === 'number')
        found.get(key)?.push(target);
    }
  }
  // A Sentinel may announce a promotion while the keys are being read. Use the master from the view
  // with the highest config epoch, because the other Sentinels will adopt that view.
  const views = live.sentinels();
  const epoch = Math.max(...views.map(({ configEpoch }) => configEpoch));
  const named = views.filter((one) => one.configEpoch === epoch).map(({ address }) => address);
  const isNamed = (node: number): boolean => named.length === 0 || named.includes(node);
  return new Map([...found].map(([key, nodes]) => [key, nodes.filter(isNamed)]));
}
