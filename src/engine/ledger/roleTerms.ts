/**
 * Records the roles that each process has had. A *term* is a period that a process spends as a
 * master or as a replica without restarting.
 *
 * This module also records, ten times a second, which processes are paused. Both records are needed
 * to explain why a write was lost.
 */
import { isSentinel } from '../../protocol/deployment.ts';
import type { World } from '../kernel/World.ts';
import type { NetworkFault } from '../network/Network.ts';
import type { ServerState } from '../server/ServerState.ts';
import { cellOf } from '../cluster/nodeTable/BusTable.ts';

export interface RoleTerm {
  readonly number: number;
  readonly process: number;
  /**
   * How this period as a master or replica began. `start` is the process's first start, and `boot`
   * is a restart in this role.
   */
  readonly began: 'start' | 'boot' | 'promoted' | 'demoted';
  readonly isMaster: boolean;
  /**
   * Whether the node won its election by counting votes from an earlier election (see
   * `isStaleWinner`).
   */
  readonly isStale: boolean;
  /**
   * For a promoted node, the process that was its master until the promotion; -1 if the node had no
   * master or was not promoted.
   */
  readonly promotedFrom: number;
  /** When the node last completed a sync with `promotedFrom`. */
  readonly syncedMs: number;
  /** Whether the node was promoted after it had failed to load its master's snapshot. */
  readonly hasRejectedSnapshot: boolean;
  readonly startMs: number;
  /** The trace event that caused the process to take this role. */
  readonly cause: number;
  endMs: number;
  ended: 'no' | 'died' | 'demoted' | 'promoted';
}

/**
 * An executed write, with the time of its execution, the server's `RoleTerm` at that time, and
 * whether the server was partitioned.
 */
export interface ExecutedWrite {
  /** The write's entry in the write log. */
  readonly serial: number;
  readonly term: number;
  readonly atMs: number;
  readonly isCut: boolean;
}

export interface RoleTerms {
  /** The ID of each process's current `RoleTerm`, or 0 if the process is down. */
  current: number[];
  known: Map<number, RoleTerm>;
  next: number;
  /** When each process was last seen paused, in ms of simulated time; -1 if never. */
  pausedMs: number[];
  /** The write log position of each process's dataset when the process last exited. */
  exitPositions: number[];
}

/**
 * Maximum number of `RoleTerm` records that are kept. Older records can no longer be used to
 * explain a lost write.
 */
const TERMS_MAX = 4096;

export function createRoleTerms(processes: number): RoleTerms {
  const terms: RoleTerms = {
    current: [],
    known: new Map(),
    next: 1,
    pausedMs: [],
    exitPositions: [],
  };
  for (let process = 0; process < processes; process++) admitToRoleTerms(terms);
  return terms;
}

/** Adds a process that has not started yet. */
export function admitToRoleTerms({ current, pausedMs, exitPositions }: RoleTerms): void {
  current.push(0);
  pausedMs.push(-1);
  exitPositions.push(0);
}

/**
 * Records that a process has started or changed its role: begins a new `RoleTerm` and ends the
 * previous one, if any.
 */
export function beginTerm(
  world: World,
  server: ServerState,
  began: RoleTerm['began'],
  isMaster: boolean,
): void {
  const { terms } = world.ledger;
  const { process } = server;
  const isRestart = began === 'start' || began === 'boot';
  endTerm(world, process, isRestart ? 'died' : isMaster ? 'promoted' : 'demoted');
  const number = terms.next++;
  const isStale = began === 'promoted' && isStaleWinner(world, server);
  const startMs = nowMs(world);
  terms.current[process] = number;
  terms.known.set(number, {
    number,
    process,
    began,
    isMaster,
    isStale,
    promotedFrom: began === 'promoted' ? server.replication.syncedWith : -1,
    syncedMs: began === 'promoted' ? server.replication.syncedMs : -1,
    hasRejectedSnapshot: began === 'promoted' && server.replication.rejection !== null,
    startMs,
    cause: world.cause,
    endMs: -1,
    ended: 'no',
  });
  if (terms.known.size <= TERMS_MAX) return;
  for (const [old, term] of terms.known) {
    if (term.ended === 'no') continue;
    terms.known.delete(old);
    return;
  }
}

export function endTerm(world: World, process: number, ended: RoleTerm['ended']): void {
  const { terms } = world.ledger;
  const term = terms.known.get(terms.current[process] as number);
  terms.current[process] = 0;
  if (term === undefined || term.ended !== 'no') return;
  term.endMs = nowMs(world);
  term.ended = ended;
}

/**
 * Whether a master restarted, and was replaced by a replica that had not synced with it since. That
 * replica received none of the term's writes, whatever its replication lag was.
 */
export function isUnreplicatedRestart({ ledger }: World, term: RoleTerm): boolean {
  if (term.began !== 'boot') return false;
  for (const { number, promotedFrom, syncedMs } of ledger.terms.known.values())
    if (number > term.number && promotedFrom === term.process) return syncedMs < term.startMs;
  return false;
}

export function notePausedProcesses(world: World): void {
  const { pausedMs } = world.ledger.terms;
  for (const { state, index } of world.processes)
    if (state === 'paused') pausedMs[index] = nowMs(world);
}

/**
 * Whether a partition separates this process's host from another server or from the clients, in
 * either direction.
 */
export function isPartitioned(world: World, process: number): boolean {
  if (world.net.faults.length === 0) return false;
  const host = world.processes[process]?.host ?? -1;
  for (const fault of world.net.faults)
    if (fault.kind === 'cut' && hostsCutBy(world, fault).has(host)) return true;
  return false;
}

/**
 * Cache of the hosts that are cut off by each network fault, which are looked up for every write.
 * An entry is valid until a process is added.
 */
const knownCuts = new WeakMap<
  NetworkFault,
  { readonly processes: number; readonly hosts: ReadonlySet<number> }
>();

function hostsCutBy({ processes }: World, fault: NetworkFault): ReadonlySet<number> {
  const known = knownCuts.get(fault);
  if (known?.processes === processes.length) return known.hosts;
  const { fromHosts, toHosts, clients } = fault;
  const ofSentinels = new Set(processes.filter(isSentinel).map(({ host }) => host));
  for (const process of processes) if (!isSentinel(process)) ofSentinels.delete(process.host);
  const matters = (others: readonly number[]): boolean =>
    clients || !others.every((other) => ofSentinels.has(other));
  const from = new Set(fromHosts);
  const hosts = new Set([
    ...(matters(toHosts) ? from : []),
    ...(matters(fromHosts) ? toHosts.filter((host) => !from.has(host)) : []),
  ]);
  knownCuts.set(fault, { processes: processes.length, hosts });
  return hosts;
}

export function nowMs(world: World): number {
  return Math.floor(world.nowUs / 1000);
}

/**
 * Whether a newly promoted replica won with votes from an earlier election. This is inferred if a
 * running master claims the same slots with an equal or greater epoch.
 */
function isStaleWinner(world: World, server: ServerState): boolean {
  const { cluster } = server;
  if (cluster === null || cluster === undefined) return false;
  const { bus } = world;
  const epoch = bus.configEpoch[cellOf(bus, server.process, cluster.myself)] as number;
  return world.servers.some((other) => {
    if (other === null || other === server || !other.cluster) return false;
    const cell = cellOf(bus, other.process, other.cluster.myself);
    const isOwner = (bus.numSlots[cell] as number) > 0 && (bus.slaveOf[cell] as number) < 0;
    if (!isOwner || (bus.configEpoch[cell] as number) < epoch) return false;
    const slot = other.cluster.owner.indexOf(other.cluster.myself);
    const column = bus.slaveOf[cellOf(bus, server.process, cluster.myself)] as number;
    const mine = cluster.owner[slot] as number;
    return mine === cluster.myself || (column >= 0 && mine === column);
  });
}
