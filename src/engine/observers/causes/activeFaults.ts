/**
 * The active faults and long-running commands, derived from the trace alone, and the nodes that
 * they isolate.
 */
import type { TraceEvent } from '../../../protocol/Trace.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';

export interface ActiveFaults {
  /** Each node's shard. It is negative for a Sentinel, which does not track slot owners. */
  readonly shardOf: readonly number[];
  /** Masters that own slots, however they acquired them. */
  readonly masters: Set<NodeIndex>;
  readonly down: Set<NodeIndex>;
  /** Active partitions and slow or lossy links, by fault number. */
  readonly linkFaults: Map<number, TraceEvent>;
  /**
   * All link faults including healed ones, by trace sequence number. A PFAIL may result from a
   * timeout that started before the fault was healed.
   */
  readonly linkHistory: Map<number, TraceEvent>;
  /** Full and slow disks, by node. */
  readonly disks: Map<NodeIndex, TraceEvent>;
  /** The latest command that blocked each node. */
  readonly busy: Map<NodeIndex, TraceEvent>;
  /**
   * Cached number of masters on each side of a network fault. The cache must be cleared when
   * `masters` changes.
   */
  readonly mastersOfSides: Map<TraceEvent, readonly number[]>;
}

/** Whether a single partition separates a master from most masters. */
export function isPartitionedFromMajority(scene: ActiveFaults, master: NodeIndex): boolean {
  return isKeptFromMost(scene.linkFaults.values(), master, scene.masters.size, (fault, side) =>
    mastersOn(scene, fault, side),
  );
}

/** Whether a single partition separates a node both from a master and from most masters. */
export function isIsolatedFrom(scene: ActiveFaults, node: NodeIndex, master: NodeIndex): boolean {
  const between = [...scene.linkFaults.values()].filter(
    (fault) => sideOf(fault, master) === 1 - sideOf(fault, node),
  );
  return isKeptFromMost(between, node, scene.masters.size, (fault, side) =>
    mastersOn(scene, fault, side),
  );
}

/**
 * Whether a single partition separates a node from more than half of the voters, which may include
 * the node itself.
 */
export function isApart(
  linkFaults: Iterable<TraceEvent>,
  voters: ReadonlySet<NodeIndex>,
  node: NodeIndex,
): boolean {
  return isKeptFromMost(linkFaults, node, voters.size, (fault, side) =>
    votersOn(voters, fault, side),
  );
}

function isKeptFromMost(
  linkFaults: Iterable<TraceEvent>,
  node: NodeIndex,
  voters: number,
  countOn: (fault: TraceEvent, side: number) => number,
): boolean {
  return [...linkFaults].some((fault) => {
    const side = fault.kind === 'fault.cut' ? sideOf(fault, node) : -1;
    return side >= 0 && countOn(fault, 1 - side) * 2 > voters;
  });
}

/**
 * Whether the node is on the side of a network fault that has fewer masters. If both sides have the
 * same number of masters, the result is true for a node on either side.
 */
function isLostBy(scene: ActiveFaults, fault: TraceEvent, subject: NodeIndex): boolean {
  const side = sideOf(fault, subject);
  return side >= 0 && mastersOn(scene, fault, side) * 2 <= scene.masters.size;
}

function mastersOn(
  { masters, mastersOfSides }: ActiveFaults,
  fault: TraceEvent,
  side: number,
): number {
  const counts = mastersOfSides.get(fault) ?? [0, 1].map((one) => votersOn(masters, fault, one));
  mastersOfSides.set(fault, counts);
  return counts[side] ?? 0;
}

function votersOn(voters: ReadonlySet<NodeIndex>, fault: TraceEvent, side: number): number {
  return [...(sidesOf(fault)[side] ?? [])].filter((node) => voters.has(node)).length;
}

/**
 * Which side of a network fault the node is on: 0 for the fault's `from` list, 1 for its `to` list,
 * or -1 for neither.
 */
function sideOf(fault: TraceEvent, node: NodeIndex): number {
  return sidesOf(fault).findIndex((side) => side.has(node));
}

/**
 * Cache of the parsed node lists of each network fault. They are looked up for every PFAIL event,
 * and parsing is slow because a list may be a string of hundreds of numbers.
 */
const knownSides = new WeakMap<TraceEvent, readonly ReadonlySet<NodeIndex>[]>();

function sidesOf(fault: TraceEvent): readonly ReadonlySet<NodeIndex>[] {
  let sides = knownSides.get(fault);
  if (sides === undefined)
    knownSides.set(
      fault,
      (sides = [new Set(groupOf(fault, 'from')), new Set(groupOf(fault, 'to'))]),
    );
  return sides;
}

/**
 * The network fault that caused a PFAIL: the one that the trace cites, or else the latest active
 * fault that could have caused it.
 */
export function linkFaultBehind(
  scene: ActiveFaults,
  subject: NodeIndex,
  suspicion: TraceEvent,
): TraceEvent | undefined {
  const named = scene.linkHistory.get(suspicion.cause);
  if (named !== undefined && isLostBy(scene, named, subject)) return named;
  return [...scene.linkFaults.values()].findLast(
    (one) => isLostBy(scene, one, subject) && isLongEnough(one, suspicion),
  );
}

/**
 * Whether a fault can have caused the PFAIL. A slow link can cause it only if the round-trip time
 * exceeds half of the node timeout.
 */
function isLongEnough(fault: TraceEvent, suspicion: TraceEvent): boolean {
  const thereAndBackMs = (2 * num(fault, 'amount')) / 1_000;
  return fault.kind !== 'fault.slow' || thereAndBackMs > num(suspicion, 'timeoutMs') / 2;
}

/** The slow-disk fault that keeps a node from replying, or undefined if there is none. */
export function diskBehind({ disks }: ActiveFaults, subject: NodeIndex): TraceEvent | undefined {
  const disk = disks.get(subject);
  return disk?.kind === 'fault.diskSlow' ? disk : undefined;
}

/**
 * Records a command that blocks a node. If the command is inside a transaction, its trace event
 * comes before that of EXEC and is the one that is kept.
 */
export function noteBusy(busy: Map<NodeIndex, TraceEvent>, event: TraceEvent): void {
  if (busy.get(event.node)?.atUs !== event.atUs) busy.set(event.node, event);
}

/** Records the duration of a slow script, which is known only once it has finished. */
export function noteFree(busy: Map<NodeIndex, TraceEvent>, { node, atUs }: TraceEvent): void {
  const begun = busy.get(node);
  if (begun !== undefined)
    busy.set(node, { ...begun, facts: { ...begun.facts, lastsUs: atUs - begun.atUs } });
}

/**
 * The command that was blocking a node while it failed to reply before a PFAIL, or undefined if
 * there was none.
 */
export function commandBehind(
  { busy }: ActiveFaults,
  subject: NodeIndex,
  suspicion: TraceEvent,
): TraceEvent | undefined {
  const command = busy.get(subject);
  // A blocking command can also explain a PFAIL that comes shortly after the command ended, if the
  // detecting node got no reply in between.
  const silentUs = num(suspicion, 'silentMs') * 1_000;
  const isBehind =
    command !== undefined && command.atUs + num(command, 'lastsUs') > suspicion.atUs - silentUs;
  return isBehind ? command : undefined;
}

/**
 * When a node became unresponsive. For a PFAIL event, this is when the node stopped replying, well
 * before the event itself.
 */
export function sinceUs(event: TraceEvent): number {
  return event.kind === 'node.pfail' ? event.atUs - num(event, 'silentMs') * 1_000 : event.atUs;
}

/** Faults that do not make a node unresponsive by themselves, or not immediately. */
export const GRADUAL_FAULTS: ReadonlySet<string> = new Set([
  'fault.slow',
  'fault.lossy',
  'fault.diskFull',
  'fault.diskSlow',
]);

/**
 * When `fault` made a master unresponsive. For a slow or lossy link or a disk fault, this is
 * derived from the first PFAIL.
 */
export function outSinceUs(fault: TraceEvent, firstPfail: TraceEvent | null): number {
  if (firstPfail === null || !GRADUAL_FAULTS.has(fault.kind)) return sinceUs(fault);
  return Math.max(fault.atUs, sinceUs(firstPfail));
}

export function num(event: TraceEvent, name: string): number {
  const fact = event.facts[name];
  return typeof fact === 'number' ? fact : -1;
}

function groupOf(fault: TraceEvent, name: string): readonly NodeIndex[] {
  const text = fault.facts[name];
  return typeof text === 'string' && text !== '' ? text.split(',').map(Number) : [];
}
