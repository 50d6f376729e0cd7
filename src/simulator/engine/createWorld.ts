/** Builds a running simulation from a setup: machines, processes, network, disks and clients. */
import { nextBelow, randomStream } from '../../model/base/random.ts';
import { copyState } from '../../model/base/stateCopy.ts';
import { isSupervised } from '../../model/formats/setup/supervisionOf.ts';
import type { ProcessSetup, RunSetup } from '../../model/protocol/RunSetup.ts';
import { hasSlots, holdsData } from '../../model/protocol/deployment.ts';
import { createLedger } from './ledger/Ledger.ts';
import { createClients } from './clients/createClients.ts';
import { configureSearches } from './clients/sentinel/configureSearches.ts';
import { loginsOf } from './clients/logins.ts';
import { createExternalClients } from './clients/externalClients.ts';
import { setWorkload } from './clients/Workload.ts';
import { createBusTable } from './cluster/nodeTable/BusTable.ts';
import { createSocketlessLinks } from './cluster/socketless/SocketlessLinks.ts';
import { createDisks } from './disk/Disk.ts';
import { emptyScratch } from './kernel/failure.ts';
import { EventKind } from './kernel/EventKind.ts';
import {
  CLIENTS,
  createProcess,
  EXTERNAL_CLIENTS,
  FIRST_SHELL,
  startClientProcess,
} from './kernel/Process.ts';
import type { TraceSink } from './kernel/TraceSink.ts';
import { createKernel, type World } from './kernel/World.ts';
import { createNetwork } from './network/Network.ts';
import { machineNumber, machineProfile } from './server/MachineProfile.ts';
import { writeFirstNodesConf } from './setup/firstNodesConf.ts';
import { usesSocketlessLinks, startSettled } from './setup/settledStart.ts';
import { slotShards } from './setup/slotShards.ts';
import { ensureSupervisor } from './supervisor/createSupervisor.ts';
import { observeAvailability } from './observers/availability/reviewAvailability.ts';
import { assembleEngine } from './assemble.ts';
import { addMachine } from './kernel/Machine.ts';
import { publishHostnames } from './network/names.ts';
import { createLab } from './setup/lab/createLab.ts';
import { createMembership } from './kernel/Shards.ts';

declare module './kernel/World.ts' {
  interface World {
    /** The run's initial setup, and all its processes by index. Immutable. */
    shared: { readonly setup: RunSetup; readonly processes: readonly ProcessSetup[] };
  }
}

/**
 * Builds the simulation at virtual time 0. Processes start within the first 100 ms, unless the
 * setup asks for an already converged cluster (`settled`).
 */
export function createWorld(setup: RunSetup, trace: TraceSink): World {
  assembleEngine();
  emptyScratch();
  const world = withLayoutOfCopies(createState(setup, trace));
  setWorkload(world, setup.workload);
  addExternalClients(world, setup);
  if (isSupervised(setup)) ensureSupervisor(world);
  startSettled(world);
  observeAvailability(world);
  return withLayoutOfCopies(world);
}

/**
 * Returns a copy, whose objects have the same hidden classes in the JavaScript engine as those of
 * later copies (see `withCopyLayout`). Optimized code is discarded if it meets any other class.
 */
function withLayoutOfCopies(world: World): World {
  return copyState(world, largeArraysOf(world));
}

/**
 * Creates every field of the state, without running the code that handles events. Even an unused field
 * exists, so that all worlds have one hidden class. Almost every function reads the world, so V8 would
 * discard the optimized engine for each new class, and use slow lookups from the fifth one on.
 */
function createState(setup: RunSetup, trace: TraceSink): World {
  const world = createKernel(setup.seed, trace, setup.live?.startWallUs);
  const { processes } = setup;
  const nodes = processes.length;
  world.shared = { setup, processes };
  world.deployment.isCluster = hasSlots(setup);
  world.shards = { nodes: processes.map(({ shard }) => createMembership(shard)), successions: [] };
  for (const { ip } of setup.hosts) addMachine(world, ip);
  const instanceHost = addMachine(world, '10.255.0.1');
  const isPlaced = setup.network.sites?.ofInstance !== undefined;
  const clientHost = isPlaced ? addMachine(world, '10.255.0.254') : instanceHost;
  world.processes = processes.map(({ name, kind, host, port }, index) =>
    createProcess(index, name, kind, host, port),
  );
  publishHostnames(world, world.processes);
  world.servers = processes.map(() => null);
  world.faultSeq = processes.map(() => -1);
  world.orderSeq = processes.map(() => -1);
  world.net = createNetwork(world, { ...setup.network }, clientHost);
  world.disks = createDisks(world.machines.length);
  // A table grows by the width of its rows, so even a lab's has one.
  world.bus = createBusTable(world, Math.max(1, nodes), nodes);
  world.socketless = createSocketlessLinks(usesSocketlessLinks(setup));
  world.logFiles = [];
  world.lastMasters = new Map();
  world.nodesConf = processes.map(() => ({ shared: null }));
  writeFirstNodesConf(world, processes);
  scheduleStarts(world, nodes);
  startClients(world, instanceHost);
  if (isPlaced) separateConsole(world, instanceHost);
  world.outside = null;
  world.terminals = undefined;
  world.serverSize = setup.serverSize === 'small' ? 'small' : undefined;
  world.settings = setup.sentinelSettings && { ...setup.sentinelSettings };
  world.evictedKeys = undefined;
  world.supervisor = world.operations = world.application = world.installations = undefined;
  world.runtimeValues = world.replicationDelayUs = world.detectionTimeoutMs = undefined;
  if (setup.lab) createLab(world, setup.goals);
  return world;
}

/** The node tables (86 MB with 1000 nodes), and the owner tables, which nodes share. */
function largeArraysOf({ bus, servers }: World): readonly object[] {
  const owners = servers.map((server) => server?.cluster?.owner);
  return [...Object.values(bus), ...owners].filter((part) => ArrayBuffer.isView(part));
}

/**
 * Starts the clients as one process on a separate host, configured with the addresses of all
 * servers.
 */
function startClients(world: World, host: number): void {
  startClientProcess(world, CLIENTS, 'clients', host);
  const { setup } = world.shared;
  const nodes = [...setup.processes.keys()].filter((index) => holdsData(setup.processes[index]));
  const clients = createClients(world, CLIENTS, nodes, slotShards(setup), loginsOf(setup));
  configureSearches(clients, setup);
  createLedger(world);
}

/** Gives redis-cli and the terminals a process outside the sites, so that they survive the loss of any site. */
function separateConsole({ net, shells }: World, instanceHost: number): void {
  net.instanceHosts = [instanceHost];
  const shell = createProcess(FIRST_SHELL, 'clients', 'clients', net.clientHost, 0);
  shell.state = 'running';
  shells.push(shell);
}

/** Adds a host and a process from which external clients connect. */
function addExternalClients(world: World, { live }: RunSetup): void {
  if (live === undefined) return;
  const host = addMachine(world, live.ip);
  startClientProcess(world, EXTERNAL_CLIENTS, 'outside', host);
  world.net.outsideHost = host;
  world.outside = createExternalClients(EXTERNAL_CLIENTS);
}

function scheduleStarts(world: World, nodes: number): void {
  const phase = randomStream(world.random, 'phase');
  const { startGapUs, startSpreadUs } = machineProfile(machineNumber(world.shared.setup.machine));
  for (let index = 0; index < nodes; index++) {
    world.wheel.push(
      index * startGapUs + nextBelow(world.random, phase, startSpreadUs),
      EventKind.processStart,
      index,
      0,
    );
  }
}
