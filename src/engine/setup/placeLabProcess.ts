/** Finds or creates the node of a server that starts in a lab. */
import { must } from '../../base/assert.ts';
import { LAB_IP } from '../../formats/setup/labSetup.ts';
import { hasSlots, holdsData, isSentinel, type NodeKind } from '../../protocol/deployment.ts';
import type { Directives } from '../../protocol/Directives.ts';
import { endpointAt } from '../connections/endpoints.ts';
import { reviewChanges } from '../kernel/changes.ts';
import { hostOf } from '../kernel/Host.ts';
import { listMembers, type LabDeployment } from '../kernel/LabDeployment.ts';
import type { Process } from '../kernel/Process.ts';
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import { forgetWrites } from '../ledger/Ledger.ts';
import { areStopped, listLabGroups } from '../observers/lab/labMembers.ts';
import { createShard } from '../observers/lab/labShards.ts';
import { endService } from '../observers/lab/reviewLab.ts';
import { addHost, admitProcess, shareFaults } from './addProcess.ts';

/**
 * Returns the stopped process, whose setup now has these directives. A node is identified by its port,
 * its kind and `cluster-enabled`. One whose port another node has taken is removed, and has port 0.
 */
export function placeLabProcess(
  world: World,
  kind: NodeKind,
  port: number,
  config: Directives,
): Process {
  const lab = must(world.labDeployment, 'only a lab starts servers from a terminal');
  reviewChanges(world, world.nowUs);
  const { setup, processes } = world.shared;
  const index = findLabNode(world, kind, port, config);
  const known = world.processes[index];
  const isAddition = !holdsData({ kind }) || 'replicaof' in config || 'slaveof' in config;
  if (known === undefined && !isAddition) beginDeployment(world, lab);
  else if (lab.stage === 'shutDown' && !lab.restarting.has(index)) removeStopped(world, lab);
  for (const other of world.processes) {
    if (other.port !== port) continue;
    other.port = 0;
    other.isRemoved = true;
  }
  if (known === undefined)
    return traceStart(world, addNode(world, lab, kind, port, config), config);
  world.shared = {
    setup,
    processes: processes.map((one, at) => (at === index ? { ...one, config } : one)),
  };
  known.port = port;
  known.isRemoved = false;
  lab.shutdownsUs.delete(index);
  if (!lab.restarting.delete(index))
    world.cause = emit(world, index, 'fault.restart', { files: 'kept' });
  return traceStart(world, known, config);
}

/** A cluster node traces its own start, with its node ID. */
function traceStart(world: World, process: Process, config: Directives): Process {
  if (!hasSlots({ config })) emit(world, process.index, 'node.started', { id: '' });
  return process;
}

/** The index of the node that these directives would start again, or -1. */
export function findLabNode(
  world: World,
  kind: NodeKind,
  port: number,
  config: Directives,
): number {
  return world.shared.processes.findIndex(
    ({ config: own = {}, ...one }) =>
      one.port === port && one.kind === kind && hasSlots({ config: own }) === hasSlots({ config }),
  );
}

/** A new master that starts while no other server runs begins a deployment with its own history. */
function beginDeployment(world: World, lab: LabDeployment): void {
  removeStopped(world, lab);
  if (listLabGroups(world).size > 0) return;
  lab.beganUs = world.nowUs;
  forgetWrites(world);
}

/** Removes the groups in which no server runs, and the Sentinels that are no longer in use. */
function removeStopped(world: World, lab: LabDeployment): void {
  const stopped = [...listLabGroups(world).values()].filter((one) => areStopped(world, one)).flat();
  const isOver = areStopped(world, listMembers(world));
  if (isOver) endService(world, lab, 'building', world.nowUs);
  const areShutDown = world.processes.every(
    (one) => !isSentinel(one) || one.isRemoved || lab.shutdownsUs.has(one.index),
  );
  for (const process of world.processes)
    process.isRemoved ||= isSentinel(process)
      ? (isOver || areShutDown) && process.state === 'dead'
      : stopped.includes(process.index);
}

/**
 * Each node has its own entry in `world.hosts`, so that a network fault can separate two servers of one
 * machine, as a firewall rule does.
 */
function addNode(
  world: World,
  lab: LabDeployment,
  kind: NodeKind,
  port: number,
  config: Directives,
): Process {
  const [first] = world.processes;
  const shard = holdsData({ kind }) ? createShard(world, lab, world.processes.length) : -1;
  const host = addHost(world, LAB_IP);
  const process = admitProcess(world, { kind, name: String(port), shard, host, port, config });
  endpointAt(world.clients, LAB_IP, port);
  if (first === undefined) return process;
  hostOf(world, process).wallOffsetUs = hostOf(world, first).wallOffsetUs;
  shareFaults(world, first.index, process.index);
  return process;
}
