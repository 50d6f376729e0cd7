/**
 * Feeds the ledger: clients report writes sent and answered, servers report writes executed,
 * changes by anybody else, and of new reigns.
 */
import { identitiesOf, KeyCommand, writeIn } from '../clients/keys.ts';
import type { WriteObserver } from '../clients/writeObserver.ts';
import { armTick } from '../connections/connections.ts';
import type { World } from '../kernel/World.ts';
import { keySlot } from '../keyspace/keySlot.ts';
import { runsScript, type Call, type CommandSpec } from '../server/CommandSpec.ts';
import type { Transaction } from '../server/Client.ts';
import { keyPositions } from '../server/commandKeys.ts';
import { commandOf } from '../server/dispatch.ts';
import type { ServerExtension } from '../server/Extension.ts';
import { isScriptClient } from '../server/scriptClient.ts';
import type { ServerState } from '../server/ServerState.ts';
import { storedValue } from './copies.ts';
import { KeyField, keyOffset } from './LedgerKeys.ts';
import { noteEnd, noteLineage, noteLoad } from './lineage.ts';
import { offset, WriteField, WriteState } from './LedgerWrites.ts';
import { beginReign, endReign, isCutOff, nowMs } from './reigns.ts';
import { notePlace, onHeard, onHungUp, onReplayed, onTyped } from './placedWrites.ts';
import { noteScriptWrites } from './scriptWrites.ts';
import { noteArrival, noteRefusal } from './refusals.ts';

function onIssued(world: World, write: number, key: number, valueBytes: number): void {
  const { ledger } = world;
  if (valueBytes === 0) return;
  ledger.valueBytes = valueBytes;
  const numbers = ledger.keys.writable(key);
  const i = keyOffset(key);
  const older = numbers[i + KeyField.head] as number;
  numbers[i + KeyField.head] = write;
  ledger.writes.add(write, key, older, nowMs(world));
  if (older === 0) ledger.dirty.push(key);
}

function onAcked(world: World, write: number): void {
  const { ledger } = world;
  const chunk = ledger.writes.chunkOf(write);
  if (chunk === null) return;
  const i = offset(write);
  const state = chunk[i] as number;
  chunk[i] = state | WriteState.acked;
  ledger.acked++;
  if ((state & WriteState.counted) !== 0) ledger.unknown++;
  ledger.keys.set(chunk[i + WriteField.key] as number, KeyField.acked, write);
}

function onAbandoned(world: World, write: number, isAmbiguous: boolean): void {
  const { ledger } = world;
  const chunk = ledger.writes.chunkOf(write);
  if (chunk === null) return;
  const i = offset(write);
  const isExecuted = ((chunk[i] as number) & WriteState.executed) !== 0;
  // A refusal that came before execution: the write never was.
  const never = !isAmbiguous && !isExecuted;
  chunk[i] = (chunk[i] as number) | WriteState.ambiguous | (never ? WriteState.counted : 0);
  if (!never) ledger.unknown++;
}

/**
 * A read is stale when it returns something older than a write that was acknowledged before it began.
 * A value issued earlier but executed later overwrote it rightly: its chain of ancestors shows that.
 */
function onRead(world: World, key: number, expected: number, value: string | null): void {
  if (expected === 0) return;
  const { ledger } = world;
  const write = value === null ? 0 : resolveWrite(world, key, value);
  if (write < 0 || write >= expected || ledger.keys.get(key, KeyField.acked) === 0) return;
  for (let at = write; at !== 0;) {
    const chunk = ledger.writes.chunkOf(at);
    if (chunk === null) break;
    at = chunk[offset(at) + WriteField.prev] as number;
    if (at === expected) return;
  }
  ledger.staleReads++;
}

/** The write that a stored value names; -1 = none of ours. A short value names one of several. */
function resolveWrite(world: World, key: number, value: string): number {
  const { ledger } = world;
  const parsed = writeIn(key, value);
  if (parsed < 0 || value.length >= 6) return parsed;
  const modulus = identitiesOf(value.length);
  let write = ledger.keys.get(key, KeyField.head);
  while (write !== 0) {
    if (write % modulus === parsed) return write;
    const chunk = ledger.writes.chunkOf(write);
    write = chunk === null ? 0 : (chunk[offset(write) + WriteField.older] as number);
  }
  const live = ledger.keys.get(key, KeyField.live);
  if (live % modulus === parsed) return live;
  // An older one, whose record is gone: the newest that this value can name.
  return parsed + Math.max(0, Math.floor((live - parsed) / modulus)) * modulus;
}

/** The write whose value a server holds for a key: 0 = the key is absent, -1 = somebody else's value. */
export function writeHeld(world: World, server: ServerState, key: number): number {
  const value = storedValue(server, key);
  if (value === null) return 0;
  return value === undefined ? -1 : resolveWrite(world, key, value);
}

/** Last of all gates: what passes is executed now. */
function onExecuting(call: Call, spec: CommandSpec): null {
  const { command, argv } = call;
  if (call.world.ledger.refusals.sent.size > 0) noteArrival(call, spec);
  const name = argv[0];
  if (name === 'GET' || call.client.kind !== 'normal') return null;
  if (call.client.multi !== null) {
    if (spec.name === 'exec') noteTransaction(call, call.client.multi);
    return null;
  }
  if (command instanceof KeyCommand) {
    if (noteExecuted(call, command.key, command.write)) return null;
  } else if (name === 'SET' && argv.length === 3) {
    const keyName = argv[1] as string;
    const key = numberOf(keyName);
    if (key < 0) {
      notePlace(call, keyName);
      return null;
    }
    // One of our writes that somebody else sends.
    if (noteExecuted(call, key, resolveWrite(call.world, key, argv[2] as string))) return null;
  }
  if (spec.name === 'restore-asking' && noteMoved(call)) return null;
  if (spec.flags.includes('write') && !runsScript(spec)) noteForeign(call, spec);
  return null;
}

/** A script's commands pass no gate. */
function onCall(call: Call, spec: CommandSpec): void {
  const { world, client, argv } = call;
  if (!isScriptClient(client)) return noteScriptWrites(call, spec);
  if (spec.flags.includes('write')) forgetKeys(world, spec, argv, keyPositions(spec, argv));
}

/**
 * A key comes from the slot's former master: it brings its value, whoever wrote that. What the new one wrote to it in
 * an earlier time is not what it holds.
 *
 * @returns false: it is none of the keys on watch
 */
function noteMoved({ world, argv }: Call): boolean {
  const name = argv[1] ?? '';
  world.ledger.placed.moved.add(keySlot(name));
  const key = numberOf(name);
  if (key < 0) return false;
  world.ledger.keys.set(key, KeyField.tip, 0);
  return true;
}

/** Queued commands are executed now, unless the transaction is refused. */
function noteTransaction(call: Call, { commands, isDirty }: Transaction): void {
  if (isDirty || call.client.watchBroken) return;
  let writes = 0;
  let first = '';
  for (const { argv } of commands) {
    const spec = commandOf(call.server, argv);
    if ('error' in spec || !spec.flags.includes('write')) continue;
    const positions = keyPositions(spec, argv);
    if (writes++ === 0) first = argv[positions[0] ?? -1] ?? '';
    forgetKeys(call.world, spec, argv, positions);
  }
  if (first !== '') notePlace(call, first, writes);
}

/** @returns false: it is none of the writes on watch */
function noteExecuted({ world, server }: Call, key: number, write: number): boolean {
  const { ledger } = world;
  const chunk = write < 0 ? null : ledger.writes.chunkOf(write);
  if (chunk === null) return false;
  const i = offset(write);
  if (chunk[i + WriteField.key] !== key) return false;
  const reign = ledger.reigns.current[server.process] as number;
  const numbers = ledger.keys.writable(key);
  const k = keyOffset(key);
  const tip = numbers[k + KeyField.tip] as number;
  const isSameReign = numbers[k + KeyField.tipReign] === reign && tip !== 0;
  const isAgain = ((chunk[i] as number) & WriteState.executed) !== 0;
  // Paused clients' commands pass the gates again.
  if (isAgain && isSameReign && tip === write) return true;
  const overwritten = isSameReign ? tip : Math.max(0, writeHeld(world, server, key));
  if (isAgain) leaveChain(world, write, overwritten);
  if (overwritten !== write) chunk[i + WriteField.prev] = overwritten;
  numbers[k + KeyField.tip] = write;
  numbers[k + KeyField.tipReign] = reign;
  chunk[i + WriteField.process] = server.process;
  chunk[i + WriteField.reign] = reign;
  chunk[i + WriteField.atMs] = nowMs(world);
  const isCut = world.net.faults.length > 0 && isCutOff(world, server.process);
  chunk[i] = (chunk[i] as number) | WriteState.executed | (isCut ? WriteState.cutOff : 0);
  return true;
}

/**
 * A write that its client sent again is executed anew: it leaves its former place among the ancestors of `newest`, or
 * the chain would go round in a circle.
 */
function leaveChain({ ledger: { writes } }: World, write: number, newest: number): void {
  const former = writes.chunkOf(write)?.[offset(write) + WriteField.prev] ?? 0;
  for (let at = newest; at !== write;) {
    const chunk = writes.chunkOf(at);
    if (chunk === null) return;
    const i = offset(at) + WriteField.prev;
    at = chunk[i] as number;
    if (at === write) chunk[i] = former;
  }
}

const DIGITS_MAX = 9;

/** Number of a key of ours, `key:<n>`; -1 = it is not. */
function numberOf(text: string): number {
  const { length } = text;
  if (length < 5 || length > 4 + DIGITS_MAX || !text.startsWith('key:')) return -1;
  if (length > 5 && text.charCodeAt(4) === 48) return -1;
  let number = 0;
  for (let i = 4; i < length; i++) {
    const digit = text.charCodeAt(i) - 48;
    if (digit < 0 || digit > 9) return -1;
    number = number * 10 + digit;
  }
  return number;
}

/** A write by anybody else: what the ledger watched of these keys is no longer for it to judge. */
function noteForeign(call: Call, spec: CommandSpec): void {
  const { argv } = call;
  const positions = keyPositions(spec, argv);
  const first = argv[positions[0] ?? -1];
  // A client that waits for a key is answered by whoever brings it. Plain commands never wait.
  const isAnswered = spec.isPlain === true || !spec.flags.includes('blocking');
  if (first !== undefined && isAnswered) notePlace(call, first);
  forgetKeys(call.world, spec, argv, positions);
}

function forgetKeys(
  world: World,
  spec: CommandSpec,
  argv: readonly string[],
  positions: readonly number[],
): void {
  if (spec.name === 'flushall' || spec.name === 'flushdb') return forgetAll(world);
  for (let i = 0; i < positions.length; i++) {
    const key = numberOf(argv[positions[i] as number] ?? '');
    if (key >= 0) forgetKey(world, key);
  }
}

function forgetAll(world: World): void {
  const { ledger } = world;
  const keys: number[] = [];
  ledger.keys.forEachLive((key) => keys.push(key));
  for (const key of [...keys, ...ledger.dirty]) forgetKey(world, key);
}

/** Unsettled writes to the key become unknown; its present value is not the ledger's. */
function forgetKey(world: World, key: number): void {
  const { ledger } = world;
  const numbers = ledger.keys.writable(key);
  const k = keyOffset(key);
  for (let write = numbers[k + KeyField.head] as number; write !== 0;) {
    const chunk = ledger.writes.chunkOf(write);
    if (chunk === null) break;
    giveUpWrite(world, chunk, write);
    write = chunk[offset(write) + WriteField.older] as number;
  }
  numbers[k + KeyField.tip] = 0;
  numbers[k + KeyField.live] = 0;
  numbers[k + KeyField.acked] = 0;
  numbers[k + KeyField.liveIsKept] = 0;
}

/** The write will not be judged; counted once. */
export function giveUpWrite(world: World, chunk: Int32Array, write: number): void {
  const i = offset(write);
  const state = chunk[i] as number;
  if ((state & WriteState.counted) !== 0) return;
  chunk[i] = state | WriteState.counted;
  if ((state & WriteState.acked) !== 0) world.ledger.unknown++;
}

export const ledgerObserver: WriteObserver = {
  issued: onIssued,
  acked: onAcked,
  abandoned: onAbandoned,
  expected: (world, key) => world.ledger.keys.get(key, KeyField.acked),
  replayed: onReplayed,
  typed: onTyped,
  heard: onHeard,
  hungUp: onHungUp,
  read: onRead,
};

/** Settled writes are looked at again, also where only programs outside have written. */
function wantAudit(world: World): void {
  const { ledger, clients } = world;
  ledger.isAuditWanted = true;
  if (ledger.placed.kept.length > 0) armTick(world, clients);
}

/** The ledger's place among a server's extensions: last, so that roles are settled when it looks. */
export const ledgerExtension: ServerExtension = {
  name: 'ledger',
  gates: [{ at: 1000, gate: onExecuting }],
  onRefusal: noteRefusal,
  onCall,
  onServed: noteScriptWrites,
  boot: (world, server) => {
    const isFirst = world.processes[server.process]?.incarnation === 1;
    beginReign(world, server, isFirst ? 'start' : 'boot', !server.isReplica);
    noteLoad(world, server);
    wantAudit(world);
  },
  onExit: (world, server) => {
    noteEnd(world, server);
    endReign(world, server.process, 'died');
    wantAudit(world);
  },
  onRoleChanged: (world, server) => {
    beginReign(world, server, server.isReplica ? 'demoted' : 'promoted', !server.isReplica);
    noteLineage(world, server);
    wantAudit(world);
  },
};
