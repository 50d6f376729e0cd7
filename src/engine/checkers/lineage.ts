/**
 * Which replication history continues which, and what of a history a data set holds.
 *
 * A replication id names a history, an offset a place in it. A promoted replica and a master that starts from a dump
 * begin new ones and keep the old id beside them, with the place where theirs parted (`replid2`,
 * `second_repl_offset`): so every data set can be followed back. An append-only file, and the dump of a master that
 * never had a replica, restore no such place: of them is known until when what was executed is in them.
 */
import type { World } from '../kernel/World.ts';
import { replicationOffset } from '../replication/role.ts';
import { NO_ID } from '../replication/ReplicationState.ts';
import type { ServerState } from '../server/ServerState.ts';
import { loadedUntilUs } from './loadedUntil.ts';

/** How much of a history a data set holds. */
export interface Extent {
  /** Bytes of it; -1 = nothing. */
  readonly upTo: number;
  /** Writes that were executed later are missing all the same, virtual ms. */
  readonly untilMs: number;
}

interface Descent extends Extent {
  readonly from: string;
}

export interface Lineage {
  descents: Map<string, Descent>;
  /** The name that each process last gave its history, in which reign, and how much of it it had when it ended. */
  named: { id: string; reign: number; end: number }[];
}

const NOTHING: Extent = { upTo: -1, untilMs: Infinity };

export function createLineage(processes: number): Lineage {
  const lineage: Lineage = { descents: new Map(), named: [] };
  for (let process = 0; process < processes; process++) admitToLineage(lineage);
  return lineage;
}

export function admitToLineage({ named }: Lineage): void {
  named.push({ id: NO_ID, reign: 0, end: -1 });
}

/** Remembers from whom a master's history descends: its ids say so only until they change again. */
export function noteLineage(world: World, { replication, isReplica, process }: ServerState): void {
  if (isReplica) return;
  const { lineage, reigns } = world.ledger;
  const { replId, replId2, secondReplOffset } = replication;
  const last = lineage.named[process] as Lineage['named'][number];
  if (last.id === replId) return;
  const reign = reigns.current[process] as number;
  // A master whose backlog is made anew, or given up, renames its history and loses nothing of it.
  const isRenamed = replId2 === NO_ID && last.reign === reign;
  if (isRenamed) lineage.descents.set(replId, { from: last.id, upTo: Infinity, untilMs: Infinity });
  else if (replId2 !== NO_ID)
    lineage.descents.set(replId, { from: replId2, upTo: secondReplOffset - 1, untilMs: Infinity });
  lineage.named[process] = { id: replId, reign, end: Infinity };
}

/** The process ends: it has all of its own history, and of its master's what it had copied. */
export function noteEnd(world: World, server: ServerState): void {
  const { lineage, reigns } = world.ledger;
  const { process, replication, isReplica } = server;
  const reign = reigns.current[process] as number;
  const end = isReplica ? replicationOffset(server) : Infinity;
  lineage.named[process] = { id: replication.replId, reign, end };
}

/** The process starts again, and reads what its files hold of its former life. */
export function noteLoad(world: World, server: ServerState): void {
  const { lineage } = world.ledger;
  const { id, end } = lineage.named[server.process] as Lineage['named'][number];
  const untilUs = loadedUntilUs(world, server);
  if (untilUs < 0 || id === NO_ID) return;
  const untilMs = Math.floor(untilUs / 1000);
  const { replId } = server.replication;
  lineage.descents.set(replId, { from: id, upTo: end, untilMs });
  // A replica that calls at once makes it rename this history before anybody has looked.
  const reign = world.ledger.reigns.current[server.process] as number;
  lineage.named[server.process] = { id: replId, reign, end: Infinity };
}

/** How much of that history the server's data set holds. */
export function extentHeld(world: World, server: ServerState, history: string): Extent {
  const { descents } = world.ledger.lineage;
  let id = server.replication.replId;
  let upTo = replicationOffset(server);
  let untilMs = Infinity;
  while (id !== history) {
    const descent = descents.get(id);
    if (descent === undefined) return NOTHING;
    id = descent.from;
    upTo = descent.upTo;
    untilMs = Math.min(untilMs, descent.untilMs);
  }
  return { upTo, untilMs };
}
