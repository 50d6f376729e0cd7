/**
 * The handlers that apply faults to the simulation. Each fault is defined by an entry in
 * `protocol/faults/faults.table.ts`, and the compiler requires a handler for every entry.
 */
import { fail, ok, type Result } from '../../../model/base/Result.ts';
import { FAULT_ROWS, type FaultInput } from '../../../model/protocol/faults/faults.table.ts';
import { NEEDS, type Need } from '../../../model/protocol/faults/FaultRow.ts';
import type { RequestError } from '../../../model/protocol/messages.ts';
import type { TraceEvent } from '../../../model/protocol/Trace.ts';
import type { LinkFault, NodeIndex } from '../../../model/protocol/WorldInput.ts';
import { noteNetChange } from '../cluster/socketless/unanswered.ts';
import { noteConfigBlocks } from '../cluster/savedConfig.ts';
import { diskOf } from '../disk/Disk.ts';
import { losePower } from '../disk/durable.ts';
import { loseUnsentPackets } from '../network/powerCut.ts';
import { clockErrorUs } from '../kernel/Host.ts';
import type { Process } from '../kernel/Process.ts';
import { emit } from '../kernel/trace.ts';
import type { World } from '../kernel/World.ts';
import { onSigterm } from '../replication/shutdown.ts';
import { reviewStreamDelays } from '../replication/streamDelay.ts';
import { lacksFile, corruptFile, truncateFile } from './damageFiles.ts';
import { addMessageFault } from './messageFaults.ts';
import { moveClock } from './moveClock.ts';
import { restart, whyNotRestart } from './restart.ts';
import {
  deletePodOf,
  drain,
  setPaused,
  startByHand,
  startRollout,
  stopProcess,
  whyNotDeletePod,
  whyNotDrain,
  whyNotSetPaused,
  whyNotStartRollout,
} from '../supervisor/supervisorInputs.ts';
import { addFault, healFault, withPresentInstances } from '../network/faults.ts';
import { hasOwnConsole } from '../network/Network.ts';
import { instancesBySite } from '../network/siteFaults.ts';
import { reviewSitePower } from '../clients/sitePower.ts';
import { nodeState } from '../observers/liveNodes.ts';
import { killServer, pauseServer, resumeServer } from '../server/lifecycle/process.ts';
import { applyApplicationFault, applyClientPause, checkInstancesExist } from './clientFaults.ts';
import { loseNextReply } from '../clients/lostReplies.ts';
import { cancelStart } from '../supervisor/launch.ts';
import { hardwareOf, nodesBeside } from '../kernel/Machine.ts';
import { loadedTerminals, terminalRuntime } from '../clients/terminalRuntime.ts';

type Outcome = Result<null, RequestError>;

/**
 * The faults that affect a process or its machine, as opposed to network links or the
 * whole deployment. Before such a
 * fault's handler runs, the process has been checked to be in a state that allows the fault.
 */
type NodeChange = Extract<FaultInput, { readonly node: NodeIndex }>;
type OtherChange = Exclude<FaultInput, NodeChange>;

const NODE_HANDLERS: {
  readonly [T in NodeChange['type']]: (
    world: World,
    process: Process,
    input: FaultInput<T>,
  ) => void;
} = {
  'node.kill': (world, process) => killServer(world, process, 'killed'),
  'node.shutdown': (world, { index }) => {
    const server = world.servers[index];
    if (server) onSigterm(world, server);
  },
  'node.restart': (world, process, input) => {
    process.isRemoved = false;
    restart(world, process, input);
  },
  'node.stop': (world, process) =>
    process.launch ? terminalRuntime().stop(world, process.index) : stopProcess(world, process),
  'pod.delete': deletePodOf,
  'host.drain': drain,
  'node.pause': (_world, process) => pauseServer(process),
  'node.resume': resumeServer,
  'host.powerCut': (world, process) => {
    for (const each of onMachineOf(world, process)) {
      killServer(world, each, 'powerCut');
      cancelStart(world, each.index);
    }
    if (!world.shared.setup.engine11Rules) loseUnsentPackets(world, process.host);
    loadedTerminals.runtime?.onPowerCut(world, process.host);
    losePower(world, process.host);
    hardwareOf(world, process.host).isUp = false;
    reviewSitePower(world);
  },
  'host.powerOn': (world, process) => {
    hardwareOf(world, process.host).isUp = true;
    for (const each of onMachineOf(world, process))
      if (!each.isRemoved && each.launch === undefined) startByHand(world, each);
    loadedTerminals.runtime?.onPowerOn(world, process.host);
    reviewSitePower(world);
  },
  // The replication stream reads the active faults directly (`replication/streamDelay.ts`).
  'replica.slow': reviewStreamDelays,
  'replica.restore': reviewStreamDelays,
  'reply.lose': (world, { index }) => loseNextReply(world, index),
  'disk.fill': (world, process) => {
    diskOf(world, process.host).isFull = true;
    for (const { index } of onMachineOf(world, process)) {
      const server = world.servers[index];
      if (server) noteConfigBlocks(world, server);
    }
  },
  'disk.slow': (world, process, { addedUs }) => {
    diskOf(world, process.host).addedSyncUs = addedUs;
  },
  'disk.free': (world, process) => {
    const disk = diskOf(world, process.host);
    disk.isFull = false;
    disk.addedSyncUs = 0;
  },
  'disk.tear': (world, process, { bytes }) => truncateFile(world, process, bytes),
  'disk.spoil': (world, process, { file }) => corruptFile(world, process, file),
  // Nothing to do here, because hostname lookups read the active faults directly
  // (`network/names.ts`).
  'name.lose': () => undefined,
  'name.back': () => undefined,
  'clock.jump': (world, { host }, { byUs }) => moveClock(world, hardwareOf(world, host), byUs),
  'clock.right': (world, { host }) =>
    moveClock(world, hardwareOf(world, host), -clockErrorUs(world, host)),
};

const OTHER_HANDLERS: {
  readonly [T in OtherChange['type']]: (world: World, input: FaultInput<T>) => Outcome;
} = {
  'link.cut': (world, input) => addLinkFault(world, { ...input, kind: 'cut', amount: 0 }),
  'link.slow': (world, { from, to, addedUs, ways = 'both' }) =>
    addLinkFault(world, { ...BOTH_WAYS, from, to, ways, kind: 'slow', amount: addedUs }),
  'link.lossy': (world, { from, to, lossPermille }) =>
    addLinkFault(world, { ...BOTH_WAYS, from, to, kind: 'lossy', amount: lossPermille }),
  'client.pause': applyClientPause,
  'client.resume': applyClientPause,
  'client.crash': applyApplicationFault,
  'client.disconnect': applyApplicationFault,
  'step.fail': applyApplicationFault,
  'application.finish': applyApplicationFault,
  'message.delay': addMessageFault,
  'message.lose': addMessageFault,
  'rollout.start': (world, input) => {
    const text = whyNotStartRollout(input);
    if (text !== null) return fail({ code: 'input.impossible', text });
    const { type: _type, failsOver, ...facts } = input;
    world.cause = emit(world, NO_NODE, 'fault.rollout', { ...facts, failsOver: Number(failsOver) });
    startRollout(world, input);
    return ok(null);
  },
  'rollout.pause': (world) => pauseRollout(world, true),
  'rollout.resume': (world) => pauseRollout(world, false),
  'link.heal': (world, { fault }) => {
    if (!healFault(world, fault)) {
      return fail({ code: 'input.noSuchFault', text: 'there is no such link fault to heal' });
    }
    emit(world, NO_NODE, 'fault.heal', { fault: fault === 'all' ? NO_NODE : fault });
    loadedTerminals.runtime?.onHeal(world);
    return ok(null);
  },
};

const BOTH_WAYS = { ways: 'both', clients: false } as const;
const NO_NODE = -1;

/** Applies a fault now, or returns why it cannot be applied. */
export function applyFault(world: World, input: FaultInput): Outcome {
  const outcome = 'node' in input ? applyToNode(world, input) : changeOther(world, input);
  if (outcome.ok && !('message' in input) && input.type !== 'step.fail') noteNetChange(world);
  return outcome;
}

export function isFault(input: { readonly type: string }): input is FaultInput {
  return Object.hasOwn(FAULT_ROWS, input.type);
}

function changeOther<T extends OtherChange['type']>(
  world: World,
  input: FaultInput<T> & { readonly type: T },
): Outcome {
  return OTHER_HANDLERS[input.type](world, input);
}

function pauseRollout(world: World, isPaused: boolean): Outcome {
  const text = whyNotSetPaused(world, isPaused);
  if (text !== null) return fail({ code: 'input.impossible', text });
  emit(world, NO_NODE, isPaused ? 'fault.rolloutPause' : 'fault.rolloutResume');
  setPaused(world, isPaused);
  return ok(null);
}

function applyToNode(world: World, input: NodeChange): Outcome {
  const process = world.processes[input.node];
  if (process === undefined) return noSuchNode(world, input.node);
  const { needs, undoneBy, trace, isOfMachine } = FAULT_ROWS[input.type];
  if (needs !== undefined && !holds(world, process, needs)) return isNot(process, needs);
  const refusal = whyNot(world, process, input);
  if (refusal !== null) return fail({ code: 'input.impossible', text: refusal });
  // A server that a command line started comes back only with a service, whose start has its own event.
  const facts = process.launch && input.type === 'host.powerOn' ? { staysDown: 1 } : factsOf(input);
  // A machine fault also affects the other processes on that machine.
  const concerned = isOfMachine === true ? onMachineOf(world, process) : [process];
  for (const { index } of concerned) {
    const seq = emit(world, index, trace, facts);
    if (index === input.node) world.cause = seq;
    if (undoneBy !== undefined) noteFault(world, [index], seq);
    updateActiveFaults(world, { ...input, node: index });
  }
  changeNode(world, process, input);
  return ok(null);
}

/** The fields of a fault's trace event, which holds a flag as 0 or 1. */
function factsOf(input: NodeChange): TraceEvent['facts'] {
  const { type: _type, node: _node, ...fields } = input;
  return 'failsOver' in fields ? { failsOver: Number(fields.failsOver) } : fields;
}

/**
 * Returns why a fault cannot be applied, for reasons that the fault's definition in
 * `faults.table.ts` does not cover, such as an unknown directive or a missing file. Returns null if
 * there is no such reason.
 */
function whyNot(world: World, process: Process, input: NodeChange): string | null {
  if (input.type === 'node.restart' && process.port === 0)
    return `another server has taken port ${process.name}`;
  if (input.type === 'disk.tear') return lacksFile(world, process, 'aof');
  if (input.type === 'disk.spoil') return lacksFile(world, process, input.file);
  if (input.type === 'host.drain') return whyNotDrain(world, input);
  if (input.type === 'pod.delete') return whyNotDeletePod(world, process);
  return input.type === 'node.restart' ? whyNotRestart(world, process, input) : null;
}

/**
 * Updates the list of active machine faults, according to the fault's definition in the fault
 * table.
 */
function updateActiveFaults(world: World, input: NodeChange): void {
  const { type, node } = input;
  const { lasts } = FAULT_ROWS[type];
  const same = world.nodeFaults.find((fault) => fault.type === type && fault.node === node);
  world.nodeFaults = world.nodeFaults.filter(
    (fault) => fault !== same && (fault.node !== node || FAULT_ROWS[fault.type].undoneBy !== type),
  );
  if (lasts === undefined) return;
  const given = Object.entries(input).find(([name]) => name.endsWith('Us'))?.[1] ?? 0;
  const amount = lasts === 'adds' ? Number(given) + (same?.amount ?? 0) : Number(given);
  if (lasts === 'adds' && amount === 0) return;
  world.nodeFaults.push({ type, node, amount, sinceUs: world.nowUs });
}

function changeNode<T extends NodeChange['type']>(
  world: World,
  process: Process,
  input: FaultInput<T> & { readonly type: T },
): void {
  NODE_HANDLERS[input.type](world, process, input);
}

export function noSuchNode(world: World, node: NodeIndex): Outcome {
  const last = world.servers.length - 1;
  const text = `there is no node ${node}; nodes are 0..${last}`;
  return fail({ code: 'input.noSuchNode', text, params: { node, last } });
}

function isNot({ index, name }: Process, needs: Need): Outcome {
  const text = `node ${name} is not ${needs}`;
  return fail({ code: `input.not.${needs}`, text, params: { node: index, name } });
}

function holds(world: World, process: Process, needs: Need): boolean {
  const states: readonly string[] = NEEDS[needs];
  return states.includes(nodeState(world, process.index));
}

/** All processes on this process's machine, starting with the process itself. */
function onMachineOf(world: World, process: Process): readonly Process[] {
  return [process, ...nodesBeside(world, process.host).filter((other) => other !== process)];
}

const AMOUNT_MAX: Readonly<Record<LinkFault['kind'], number>> = {
  cut: 0,
  slow: 600_000_000,
  lossy: 1000,
};

export function addLinkFault(
  world: World,
  fault: Omit<LinkFault, 'id' | 'sinceUs'> & { readonly sparesClients?: boolean },
): Outcome {
  const nodes = world.servers.length;
  const { kind, from, to, ways, clients, amount, plane, fromInstances, toInstances } = fault;
  const found = checkInstancesExist(world, [...(fromInstances ?? []), ...(toInstances ?? [])]);
  if (!found.ok) return found;
  const isNode = (node: number): boolean => Number.isInteger(node) && node >= 0 && node < nodes;
  if (
    from.length === 0 ||
    (to.length === 0 && !clients && !toInstances) ||
    ![...from, ...to].every(isNode)
  ) {
    const text = `a link fault needs nodes 0..${nodes - 1} on both sides`;
    return fail({ code: 'input.badGroups', text, params: { last: nodes - 1 } });
  }
  if (from.some((node) => to.includes(node))) {
    return fail({
      code: 'input.groupsOverlap',
      text: 'a node cannot stand on both sides of a link fault',
    });
  }
  if (!Number.isInteger(amount) || amount < 0 || amount > AMOUNT_MAX[kind]) {
    const text = `amount must be a whole number 0..${AMOUNT_MAX[kind]}`;
    return fail({ code: 'input.badAmount', text, params: { max: AMOUNT_MAX[kind] } });
  }
  const placesClients = clients || fault.sparesClients || fromInstances || toInstances;
  const added = {
    kind,
    from: [...from],
    to: [...to],
    ways,
    clients,
    amount,
    ...(plane === undefined ? {} : { plane }),
    ...(fromInstances && { fromInstances: [...fromInstances] }),
    ...(toInstances && { toInstances: [...toInstances] }),
    ...(hasOwnConsole(world.net) && !placesClients && instancesBySite(world, fault)),
  };
  const id = addFault(world, added);
  const facts = factsOfLinkFault(
    withPresentInstances(world, { ...added, id, sinceUs: world.nowUs }),
  );
  noteFault(world, [...from, ...to], emit(world, NO_NODE, `fault.${kind}`, facts));
  return ok(null);
}

function factsOfLinkFault(fault: LinkFault): TraceEvent['facts'] {
  const { id, kind, from, to, ways, amount, plane, fromInstances, toInstances } = fault;
  return {
    fault: id,
    ways,
    from: from.join(','),
    to: to.join(','),
    amount,
    ...(plane && { plane }),
    ...(kind === 'cut' && fromInstances && { fromInstances: fromInstances.join() }),
    ...(kind === 'cut' && toInstances && { toInstances: toInstances.join() }),
  };
}

/**
 * Records the latest fault that affected these nodes, so that later trace events can cite it as
 * their cause.
 */
function noteFault(world: World, nodes: readonly NodeIndex[], seq: number): number {
  for (const node of nodes) world.faultSeq[node] = seq;
  return seq;
}
