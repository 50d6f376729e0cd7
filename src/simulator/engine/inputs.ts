/**
 * Applies user inputs to a simulation: faults (`faults/faultHandlers.ts`), commands and workload
 * changes.
 *
 * An input is fully validated before anything changes. An error states what was wrong and what is
 * allowed.
 */
import { unreachable } from '../../model/base/assert.ts';
import { fail, ok, type Result } from '../../model/base/Result.ts';
import type { NodeIndex, OutsideInput, WorldInput } from '../../model/protocol/WorldInput.ts';
import type { RequestError } from '../../model/protocol/messages.ts';
import { onConsoleCommand, onConsoleInterrupt } from './clients/console.ts';
import {
  closeOutside,
  openOutside,
  noteOutsideTaken,
  takeOutsideData,
} from './clients/externalClients.ts';
import type { WorkloadSetup } from '../../model/protocol/RunSetup.ts';
import { reviewSitePower } from './clients/sitePower.ts';
import { setWorkload } from './clients/Workload.ts';
import { crashProcess } from './failures.ts';
import { addLinkFault, applyFault, isFault, noSuchNode } from './faults/faultHandlers.ts';
import { noteFailedInput } from './kernel/failure.ts';
import { CLIENTS, EXTERNAL_CLIENTS, type Process } from './kernel/Process.ts';
import type { World } from './kernel/World.ts';
import { reviewChanges } from './kernel/changes.ts';
import { reviewEveryNode } from './observers/availability/reviewAvailability.ts';
import { setReplicationDelay } from './replication/streamDelay.ts';
import { changeSetting } from './setup/changeSetting.ts';
import { setDetectionTimeout } from './setup/detectionTimeout.ts';
import { installFiles } from './faults/installFiles.ts';
import { moveClock } from './faults/moveClock.ts';
import {
  interruptOperator,
  isForOperator,
  onOperatorLine,
  stopOperator,
} from './operator/operators.ts';
import { applyManualInput } from './operations/applyManualInput.ts';
import { applyOperationInput } from './operations/applyOperationInput.ts';
import { activityOf, markActive } from './server/eventLoop/activity.ts';
import { canBeForced } from './server/dispatch/forcedErrors.ts';
import { addProcess } from './setup/addProcess.ts';
import { ensureSupervisor, superviseNewProcesses } from './supervisor/createSupervisor.ts';
import { setServerSize } from './setup/serverSize.ts';
import { NOT_IN_LAB, worksInLab } from '../../model/protocol/worksInLab.ts';
import { isTerminalInput } from '../../model/protocol/terminal/TerminalInput.ts';
import { terminalRuntime, deliverNotices } from './clients/terminalRuntime.ts';

type Outcome = Result<null, RequestError>;

/** Applies an input now. */
export function giveInput(world: World, input: WorldInput): Outcome {
  const { cause } = world;
  const noted = world.servers.map((server) => (server === null ? null : activityOf(server)));
  world.cause = -1;
  for (const server of world.servers) if (server !== null) markActive(server);
  const outcome = tryTo(world, input);
  deliverNotices(world);
  if (outcome.ok && !isTraffic(input)) reviewEveryNode(world);
  else reviewChanges(world, world.nowUs);
  if (outcome.ok) return outcome;
  // A rejected input is not recorded in the run's input log, so undo its side effects on the
  // simulation state.
  world.cause = cause;
  noted.forEach((before, index) => Object.assign(world.servers[index] ?? {}, before));
  return outcome;
}

/** Whether an input affects the nodes only through the events that it schedules. */
function isTraffic({ type }: WorldInput): boolean {
  return type.startsWith('outside.') || type.startsWith('console.');
}

function tryTo(world: World, input: WorldInput): Outcome {
  try {
    return dispatchInput(world, input);
  } catch (thrown) {
    noteFailedInput(thrown, ownerOf(input));
    throw thrown;
  }
}

/** The process that an input is attributed to: a node, or else the relevant client process. */
function ownerOf(input: WorldInput): number {
  if (input.type === 'files.give' || (isFault(input) && 'node' in input)) return input.node;
  return input.type.startsWith('outside.') ? EXTERNAL_CLIENTS : CLIENTS;
}

/** A new instance of the clients may be in a site that has no power. */
function changeWorkload(world: World, workload: WorkloadSetup): Outcome {
  setWorkload(world, workload);
  reviewSitePower(world);
  return ok(null);
}

function dispatchInput(world: World, input: WorldInput): Outcome {
  if (world.shared.setup.lab && !worksInLab(input)) return fail(NOT_IN_LAB);
  if (isFault(input)) return applyFault(world, input);
  if (isTerminalInput(input))
    return world.outside === null
      ? terminalRuntime().giveInput(world, input)
      : fail({ code: 'input.impossible', text: 'a run with real clients has no shell' });
  switch (input.type) {
    case 'console.command':
      return onNode(world, input.node, () => {
        if (isForOperator(world, input)) onOperatorLine(world, input);
        else onConsoleCommand(world, input);
      });
    case 'console.interrupt':
      if (input.how !== undefined) return stopOperator(world, input.console, input.how === 'stop');
      interruptOperator(world, input.console);
      onConsoleInterrupt(world, input.console);
      return ok(null);
    case 'workload.set':
      return changeWorkload(world, input.workload);
    case 'files.give': {
      const process = world.processes[input.node];
      if (process === undefined) return noSuchNode(world, input.node);
      const given = installFiles(world, process, input);
      return given.ok ? given : fail({ code: 'input.badFile', text: given.error });
    }
    case 'process.add': {
      const added = addProcess(world, input);
      if (added.ok && input.process.supervision !== undefined) ensureSupervisor(world);
      superviseNewProcesses(world);
      return added;
    }
    case 'clients.point':
    case 'node.configure':
      return applyManualInput(world, input);
    case 'operation.prepare':
    case 'operation.start':
    case 'operation.stop':
      return applyOperationInput(world, input);
    case 'process.crash':
      crashProcess(world, input);
      return ok(null);
    case 'network.latency':
      world.net.options.latencyUs = input.latencyUs;
      return ok(null);
    case 'setting.set':
      return changeSetting(world, input);
    case 'servers.size':
      return setServerSize(world, input.size);
    case 'timeout.set':
      setDetectionTimeout(world, input.timeoutMs);
      return ok(null);
    case 'replication.delay':
      setReplicationDelay(world, input.delayUs);
      return ok(null);
    default:
      return onExternalInput(world, input);
  }
}

/**
 * Handles the inputs that come from real clients and the real clock when the simulation serves real
 * connections. They also occur when such a run is replayed.
 */
function onExternalInput(world: World, input: OutsideInput): Outcome {
  if (input.type === 'clock.set') {
    const byUs = input.offsetUs - world.wallOffsetUs;
    world.wallOffsetUs = input.offsetUs;
    for (const machine of world.machines) moveClock(world, machine, byUs);
    return ok(null);
  }
  const { outside } = world;
  if (outside === null)
    return fail({ code: 'input.notLive', text: 'no program is connected to this world' });
  switch (input.type) {
    case 'outside.open':
      return onNode(world, input.node, () => openOutside(world, outside, input));
    case 'outside.data':
      takeOutsideData(world, outside, input);
      return ok(null);
    case 'outside.close':
      closeOutside(world, outside, input);
      return ok(null);
    case 'outside.taken':
      noteOutsideTaken(world, outside, input);
      return ok(null);
    case 'outside.slow': {
      const sides = { from: input.nodes, to: [], ways: 'both', clients: true } as const;
      return addLinkFault(world, { ...sides, kind: 'slow', amount: input.addedUs });
    }
    case 'outside.forceError':
      if (!canBeForced(input.forced.command))
        return fail({
          code: 'input.impossible',
          text: `no node has a command '${input.forced.command}'`,
        });
      outside.forced.push(input.forced);
      return ok(null);
    case 'outside.endErrors':
      outside.forced = [];
      return ok(null);
    default:
      return unreachable(input);
  }
}

function onNode(world: World, node: NodeIndex, dispatchInput: (process: Process) => void): Outcome {
  const process = world.processes[node];
  if (process === undefined) return noSuchNode(world, node);
  dispatchInput(process);
  return ok(null);
}
