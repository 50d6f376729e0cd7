/**
 * Passes on the changes of a unit of work, as commands for replicas and the append-only file.
 *
 * A unit is one top-level command, an EXEC, a script, or the wake-up of one blocked client. More than one
 * effect is wrapped in MULTI/EXEC; exactly one goes bare; none sends nothing (rule DI4).
 * Source: redis 7.0.15, server.c, alsoPropagate, propagatePendingCommands.
 */
import { afterFailure } from '../kernel/failure.ts';
import type { World } from '../kernel/World.ts';
import { asCommand, withStamp, type Command } from './Command.ts';
import type { Call, CommandSpec } from './CommandSpec.ts';
import { kitOf } from './kit.ts';
import type { ServerState } from './ServerState.ts';

/** A script may keep an effect from replicas, or from the append-only file. */
interface Effect extends Command {
  readonly only?: 'file' | 'replicas';
}

/** Effects in order, with the database of each. */
export interface Effects {
  readonly dbs: number[];
  readonly effects: Effect[];
}

/** The running unit. Never alive between events, so not part of any state. */
const unit = {
  depth: 0,
  /** Words of the command that began it; empty = none did. */
  argv: [] as readonly string[],
  /** The effects in order, with the database of each. */
  dbs: [] as number[],
  effects: [] as Command[],
  /** The command that ran last is an effect as it arrived, and not among them yet. */
  isAsSent: false,
  /** The words that the running command wants passed on instead of its own. */
  rewritten: null as readonly (readonly string[])[] | null,
  isForced: false,
  isPrevented: false,
};

export function beginUnit(argv: readonly string[]): void {
  unit.depth++;
  unit.argv = argv;
}

/** Words of the command that is being executed; empty = none is. */
export function commandInHand(): readonly string[] {
  return unit.depth > 0 ? unit.argv : [];
}

/** CMD_TOUCHES_ARBITRARY_KEYS: what they delete on the way are single effects. */
const TOUCHES_ARBITRARY_KEYS: ReadonlySet<string> = new Set(['scan', 'randomkey']);

/**
 * Ends the unit of a command; the outermost one sends its effects. Nearly always that is the command itself,
 * which then goes straight on.
 */
export function endCommand(call: Call, spec: CommandSpec): void {
  if (unit.depth > 1 || unit.effects.length > 0) {
    keepEffect(call);
    return endUnit(call.world, call.server, !TOUCHES_ARBITRARY_KEYS.has(spec.name));
  }
  unit.depth = 0;
  if (!unit.isAsSent) return;
  unit.isAsSent = false;
  feed(call.world, call.server, call.client.db, call.command);
}

/** The command that ran last joins the unit's effects, if it is one. */
export function keepEffect({ client, command }: Call): void {
  if (unit.isAsSent) addEffect(client.db, command);
  unit.isAsSent = false;
}

/**
 * Executes a command whose effects go to one of the two only, or nowhere. Keys that it finds expired are deleted
 * everywhere all the same. Source: server.c, call; db.c, propagateDeletion.
 */
export function keepEffectFor<T>(only: Effect['only'] | null, call: Call, execute: () => T): T {
  const first = unit.effects.length;
  const { expiredKeys } = call.server.stats;
  const result = execute();
  keepEffect(call);
  const own = first + call.server.stats.expiredKeys - expiredKeys;
  const dbs = unit.dbs.splice(own);
  for (const [at, { argv, bytes }] of unit.effects.splice(own).entries())
    if (only) addEffect(dbs[at] as number, { argv, bytes, only });
  return result;
}

/** A unit that outlasts its event keeps its effects in state meanwhile. @returns those that it had so far */
export function swapEffects(next: Effects | null): Effects {
  const { dbs, effects } = unit;
  unit.dbs = next?.dbs ?? [];
  unit.effects = next?.effects ?? [];
  return { dbs, effects };
}

/**
 * Ends a unit of work of the server's own, or of a command with several effects.
 *
 * @param isWhole several effects stand between MULTI and EXEC
 */
export function endUnit(world: World, server: ServerState, isWhole = true): void {
  if (--unit.depth > 0 || unit.effects.length === 0) return;
  const { dbs, effects } = unit;
  unit.dbs = [];
  unit.effects = [];
  const isWrapped = isWhole && effects.length > 1;
  if (isWrapped) feedAsIs(world, server, dbs[0] as number, asCommand(['MULTI']));
  for (let i = 0; i < effects.length; i++) {
    const effect = effects[i] as Effect;
    // Only EXEC completes a transaction, so only EXEC carries its stamp.
    const sent = isWrapped ? effect : withStamp(effect, server.provenance.position);
    if (effect.only !== 'replicas') append(world, server, dbs[i] as number, sent);
    if (effect.only !== 'file') replicate(world, server, dbs[i] as number, sent);
  }
  // In the database of the last effect, so that no SELECT comes between.
  if (isWrapped) feed(world, server, dbs.at(-1) as number, asCommand(['EXEC']));
}

type Appender = (world: World, server: ServerState, db: number, command: Command) => void;

const file: { append: Appender | null } = { append: null };

/** Names who keeps the append-only file. */
export function appendWith(append: Appender): void {
  file.append = append;
}

function feed(world: World, server: ServerState, db: number, command: Command): void {
  feedAsIs(world, server, db, withStamp(command, server.provenance.position));
}

function feedAsIs(world: World, server: ServerState, db: number, command: Command): void {
  append(world, server, db, command);
  replicate(world, server, db, command);
}

function append(world: World, server: ServerState, db: number, command: Command): void {
  if (server.keepsAof) file.append?.(world, server, db, command);
}

function replicate(world: World, server: ServerState, db: number, command: Command): void {
  const hooks = kitOf(server).onPropagate;
  for (let i = 0; i < hooks.length; i++) hooks[i]?.(world, server, db, command);
}

/** The running command is propagated as these commands instead of as it was sent. */
export function propagateAs(...commands: readonly (readonly string[])[]): void {
  unit.rewritten = commands;
}

/** The same for any number of commands: a call takes only so many arguments. */
export function propagateAllAs(commands: readonly (readonly string[])[]): void {
  unit.rewritten = commands;
}

/** The running command is propagated even if it changed nothing. */
export function forcePropagation(): void {
  unit.isForced = true;
}

/** The running command is not propagated. */
export function preventPropagation(): void {
  unit.isPrevented = true;
}

/** An effect beside the running command's own (a lazily expired key's DEL); it precedes the command. */
export function alsoPropagate(db: number, argv: readonly string[]): void {
  addEffect(db, asCommand(argv));
}

function addEffect(db: number, command: Effect): void {
  unit.dbs.push(db);
  unit.effects.push(command);
}

/** Effects outside any command (active expiry, eviction): sent bare, one by one. */
export function propagateNow(
  world: World,
  server: ServerState,
  db: number,
  argv: readonly string[],
): void {
  feed(world, server, db, asCommand(argv));
}

/**
 * After a command: its effects join the unit. Commands from our master are passed on to replicas elsewhere, and join
 * it for the append-only file alone.
 */
export function recordEffects(call: Call, changed: boolean): void {
  const { rewritten, isForced, isPrevented } = unit;
  unit.rewritten = null;
  unit.isForced = false;
  unit.isPrevented = false;
  if (call.client.kind === 'master') takeStamp(call);
  if (isPrevented || (!changed && !isForced)) return;
  if (call.client.kind === 'master' && !call.server.keepsAof) return;
  if (rewritten === null) unit.isAsSent = true;
  else for (const argv of rewritten) alsoPropagate(call.client.db, argv);
}

function takeStamp({ server, command: { stamp = 0 } }: Call): void {
  if (stamp !== 0) server.provenance.position = stamp;
}

/** Effects that the running unit has so far. */
export function effectCount(): number {
  return unit.effects.length;
}

/** Forgets a unit that an assertion cut short; a new world starts clean. */
function resetPropagation(): void {
  unit.depth = 0;
  unit.dbs = [];
  unit.effects = [];
  unit.isAsSent = false;
  unit.rewritten = null;
  unit.isForced = false;
  unit.isPrevented = false;
}
afterFailure(resetPropagation);
