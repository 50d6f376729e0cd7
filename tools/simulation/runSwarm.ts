/**
 * Runs and checks one random test. Safety invariants are checked twice per node timeout. After the
 * faults, the run continues for ten node timeouts under load and for an idle minute, and then all
 * invariants are checked.
 */
import {
  checkElections,
  createTraceSink,
  createWorld,
  giveInput,
  checkInvariants,
  checkConvergedInvariants,
  nodeStatuses,
  ownerSeenBy,
  runEvents,
  summarizeLedger,
  type Finding,
  type World,
} from '../../src/engine/index.ts';
import type { LedgerSummary } from '../../src/protocol/Writes.ts';
import { isSentinel } from '../../src/protocol/deployment.ts';
import { drawSwarm, type Swarm } from './drawSwarm.ts';
import { repairSlots, withIds } from './repairSlots.ts';

const QUIET_US = 60_000_000;
/** A run that needs more events than this for one time step is assumed to be stuck in a loop. */
const EVENTS_MAX = 50_000_000;

export interface SwarmResult {
  readonly seed: number;
  /** Violated invariants, each with the virtual time in µs at which it was found. */
  readonly broken: readonly (Finding & { readonly atUs: number })[];
  /**
   * The names of any unrecoverable states that the run reached. They are not failures, because real
   * Redis cannot recover from them either.
   */
  readonly exceptions: readonly string[];
  readonly ledger: LedgerSummary;
  /** Number of slots that ended in a different shard. */
  readonly movedSlots: number;
  /**
   * Number of slots that interrupted redis-cli jobs left open and that `redis-cli --cluster fix`
   * then closed.
   */
  readonly closedSlots: number;
  readonly virtualSeconds: number;
}

interface Found {
  readonly broken: (Finding & { atUs: number })[];
  readonly exceptions: string[];
  closedSlots: number;
}

/**
 * @param hasMachineFaults see `drawSwarm`
 * @param log receives each trace event in English; without it, tracing is off
 */
export function runSwarm(
  seed: number,
  hasMachineFaults = false,
  log?: (line: string) => void,
): SwarmResult {
  return runDrawn(drawSwarm(seed, hasMachineFaults), log);
}

/** Like `runSwarm`, but for a random run that was generated or modified elsewhere. */
export function runDrawn(swarm: Swarm, log?: (line: string) => void): SwarmResult {
  const sentinels = swarm.setup.processes.filter(isSentinel).length;
  // Tracing is also needed for operator runs, because redis-cli's output is written to the trace.
  const isTraced = log !== undefined || sentinels > 0 || swarm.isOperated === true;
  const sink = createTraceSink(isTraced);
  const world = createWorld(swarm.setup, sink);
  const found: Found = { broken: [], exceptions: [], closedSlots: 0 };
  try {
    runFaults(world, swarm, found.broken);
    if (swarm.isOperated === true) {
      const { closed, findings } = repairSlots(world, advance);
      found.closedSlots = closed;
      for (const finding of findings) sort(found, finding, world.nowUs);
    }
    rest(world, swarm, found);
  } catch (error) {
    const detail = error instanceof Error ? (error.stack ?? error.message) : String(error);
    found.broken.push({ checker: 'bounds', exception: null, detail, atUs: world.nowUs });
  }
  for (const finding of checkElections(sink.events, sentinels, losesFiles(swarm)))
    sort(found, finding, world.nowUs);
  for (const { atUs, node, kind, facts } of sink.events)
    log?.(`${(atUs / 1_000_000).toFixed(3)} s  ${node} ${kind} ${JSON.stringify(facts)}`);
  return {
    seed: swarm.seed,
    ...found,
    ledger: summarizeLedger(world),
    movedSlots: movedSlots(world),
    virtualSeconds: world.nowUs / 1_000_000,
  };
}

function movedSlots(world: World): number {
  const { processes } = world.shared;
  const witness = nodeStatuses(world).find(({ clusterState }) => clusterState === 'ok');
  if (witness === undefined) return 0;
  return world.clients.slotShard.reduce((moved, shard, slot) => {
    const owner = ownerSeenBy(world, witness.index, slot);
    return moved + (owner >= 0 && processes[owner]?.shard !== shard ? 1 : 0);
  }, 0);
}

/** Runs the faults and the ten node timeouts after them. */
function runFaults(world: World, swarm: Swarm, broken: (Finding & { atUs: number })[]): void {
  const stepUs = swarm.nodeTimeoutMs * 500;
  const endUs = swarm.faultsEndUs + swarm.nodeTimeoutMs * 10_000;
  let next = 0;
  for (let atUs = stepUs; atUs <= endUs; atUs += stepUs) {
    for (; (swarm.inputs[next]?.atUs ?? Infinity) <= atUs; next++) {
      const { atUs: givenUs, input } = swarm.inputs[next] as Swarm['inputs'][number];
      advance(world, givenUs);
      giveInput(world, withIds(world, input));
    }
    const lastExitUs = swarm.faultsEndUs + (swarm.exitsUs ?? 0);
    if (atUs >= swarm.faultsEndUs && atUs - stepUs < lastExitUs) restartDeadNodes(world);
    advance(world, atUs);
    for (const finding of checkInvariants(world))
      if (finding.exception === null) note(broken, finding, world.nowUs);
  }
}

/**
 * Restarts all dead nodes. A node may have exited because its disk was full, which the fault
 * generator cannot predict.
 */
function restartDeadNodes(world: World): void {
  for (const { index, state } of nodeStatuses(world))
    if (state === 'dead') giveInput(world, { type: 'node.restart', node: index, files: 'kept' });
}

function rest(world: World, swarm: Swarm, found: Found): void {
  giveInput(world, { type: 'workload.set', workload: { ...swarm.setup.workload, clients: 0 } });
  advance(world, world.nowUs + QUIET_US + (swarm.restMs ?? 0) * 1000);
  for (const finding of checkConvergedInvariants(world)) sort(found, finding, world.nowUs);
}

function sort(found: Found, finding: Finding, atUs: number): void {
  if (finding.exception === null) note(found.broken, finding, atUs);
  else found.exceptions.push(finding.exception);
}

function losesFiles({ inputs }: Swarm): boolean {
  return inputs.some(({ input }) => input.type === 'node.restart' && input.files === 'lost');
}

export function advance(world: World, untilUs: number): void {
  if (runEvents(world, untilUs, EVENTS_MAX) === EVENTS_MAX)
    throw new Error(`the simulation is stuck at ${world.nowUs} µs after ${EVENTS_MAX} events`);
}

/**
 * Records an invariant violation. A violation that persists is recorded only when it is first seen.
 */
function note(broken: (Finding & { atUs: number })[], finding: Finding, atUs: number): void {
  if (broken.length >= 50 || broken.some(({ detail }) => detail === finding.detail)) return;
  broken.push({ ...finding, atUs });
}
