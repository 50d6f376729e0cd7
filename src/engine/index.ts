/** The engine's only door. Everything else in this folder is private to it. */
import { copyState, hashState } from '../base/stateCopy.ts';
import { assembleEngine } from './assemble.ts';
import type { TraceSink } from './kernel/TraceSink.ts';
import type { World } from './kernel/World.ts';
import { readDirective as readOne } from './observers/readDirective.ts';
import {
  commandHelp as tableHelp,
  configRefusal,
  configRemark,
  initialOf as initial,
  isMonitored as isShown,
} from './observers/tableHelp.ts';

export { createWorld } from './createWorld.ts';
export { giveInput } from './inputs.ts';
export { failureIn, type Failure } from './failures.ts';
export { runEvents } from './kernel/dispatch.ts';
export { packPast } from './database/packPast.ts';
export { createTraceSink } from './kernel/TraceSink.ts';
export type { TraceSink };
export type { World } from './kernel/World.ts';

/** A copy that goes its own way; the trace's sink is shared, unless it gets one of its own. */
export function copyWorld(world: World, sink: TraceSink = world.trace): World {
  const copy = copyState(world);
  copy.trace = sink;
  return copy;
}

/** 16 hex digits over the whole state. */
export function hashWorld(world: World): string {
  return hashState(world);
}

// Observers: they look at a world and never change it.
export {
  clusterStateAt,
  isFullyLinked,
  isHealthy,
  knownCount,
  masterSeenBy,
  messagesSent,
  ownerSeenBy,
  seesDistinctEpochs,
} from './observers/clusterViews.ts';

export { longestAnswerMs } from './observers/answerTimes.ts';
export { busTraffic } from './observers/busTraffic.ts';
export { fillFrame } from './observers/fillFrame.ts';
export {
  attachSink,
  isAccepting,
  latencyUs,
  nodeFaults,
  nodeStatuses,
  nodeMemory,
  nodePorts,
  type CopyStatus,
  type NodeStatus,
} from './observers/liveNodes.ts';
export { linkFaults } from './network/faults.ts';
export { nodeCountOf as nodeCount } from './topology/identity.ts';
export { inspectNode } from './observers/inspectNode.ts';
export { inspectSlot } from './observers/inspectSlot.ts';
export { operatorFate } from './observers/operatorFate.ts';
export { openSlots } from './observers/openSlots.ts';
export { outcomeOf } from './observers/outcome.ts';
export { slotFates, standingOf, type SlotFate, type Standing } from './observers/service.ts';
export { sentinelViews } from './observers/sentinelViews.ts';
export { clientSecond, summarize } from './observers/summarize.ts';
export { wasStep } from './observers/lastStep.ts';
export { nextArrivalUs } from './observers/packets.ts';
export { whyUnsettled } from './observers/settled/whyUnsettled.ts';
export { weighWorld } from './observers/weigh.ts';

// RESP for whoever has bytes: the control port speaks it, too.
export { encodeReply } from './server/encodeReply.ts';
export { parseCommand } from './server/parseCommand.ts';
export { createQueryBuffer, feed, unparsedBytes } from './server/QueryBuffer.ts';
export { quoteBytes } from './server/quoteBytes.ts';
export type { Reply } from './server/Reply.ts';

/** The command table, for completion. */
export function commandHelp(): ReturnType<typeof tableHelp> {
  assembleEngine();
  return tableHelp();
}

/** Whether MONITOR would show this command. */
export function isMonitored(argv: readonly string[]): boolean {
  assembleEngine();
  return isShown(argv);
}

/** Reads a line of a redis.conf as a node would. */
export function readDirective(name: string, value: string): ReturnType<typeof readOne> {
  assembleEngine();
  return readOne(name, value);
}

/**
 * English reason why a CONFIG directive cannot have this value at start; null = it can.
 *
 * @param file all lines of the Sentinel's file in which it stands; absent = it stands in a redis.conf
 */
export function refuseConfig(
  name: string,
  value: string,
  file?: Readonly<Record<string, string>>,
): string | null {
  assembleEngine();
  return configRefusal(name, value, file);
}

/** English sentence if a CONFIG directive with this value is kept and changes nothing; null = it may. */
export function remarkOnConfig(name: string, value: string): string | null {
  assembleEngine();
  return configRemark(name, value);
}

/** The value that a directive has where nobody sets it; null = there is no such directive. */
export function initialOf(name: string): string | null {
  assembleEngine();
  return initial(name);
}

// Clients of the recorded experiments, and of benchmarks.
export { addBoundClients, boundGroup, stopBoundClients } from './clients/BoundClients.ts';
export { directClient, type DirectClient } from './clients/directClient.ts';
export { keySlotOf } from './clients/keys.ts';
export {
  keyOfSlot,
  startMixedClients,
  stopMixedClients,
  type MixedOptions,
  type MixedTally,
} from './clients/MixedClients.ts';
export { addPacedWriter, writerOutcomes } from './clients/PacedWriter.ts';
export { writeHeld } from './observers/survivors.ts';

// Judges of the simulation; they look, too.
export { whoMissesSlots } from './checkers/disowned.ts';
export { broken, excepted, type Finding } from './checkers/Finding.ts';
export { ackedWrites, checkPromise, heldWrites } from './checkers/promises.ts';
export { checkElections } from './checkers/elections.ts';
export { judgeAlways, judgeAtRest } from './checkers/judge.ts';
export { summarizeLedger, unsafeWrites } from './ledger/countWrites.ts';
