/**
 * Counts the errors that programs get over and over instead of being served, from whom, and whether they act on them.
 *
 * Real programs, consoles and simulated clients count alike. MOVED and ASK are no trouble to whoever goes where they
 * point, as simulated clients do: only those count after which nobody came there. `ERR` is about one command, and
 * tells nothing of how a program takes to its server.
 */
import { laidOut } from '../../base/stateCopy.ts';
import { ConnUse } from '../connections/Connection.ts';
import { keySlot } from '../keyspace/keySlot.ts';
import type { World } from '../kernel/World.ts';
import { SOCKET_WORDS, Word } from '../network/Network.ts';
import type { Call, CommandSpec } from '../server/CommandSpec.ts';
import { keyPositions } from '../server/commandKeys.ts';
import { nowMs } from './roleTerms.ts';

/** One error word of one node, without a longer break. */
export interface Refusal {
  readonly node: number;
  /** First word of the error. */
  readonly error: string;
  readonly sinceMs: number;
  lastMs: number;
  times: number;
}

/** Somebody was sent elsewhere, and has not come there yet. */
interface Redirection {
  readonly node: number;
  readonly error: string;
  readonly atMs: number;
}

export interface Refusals {
  /** By node and word. */
  known: Map<string, Refusal>;
  /** By slot. */
  sent: Map<number, Redirection>;
}

/** After such a break, ms, it is another story. */
const BREAK_MS = 5_000;
/** Whoever follows has done so by then; whoever asks again so soon had not heard the answer. */
const FOLLOWING_MS = 1_000;
const HEARING_MS = 50;
/** Less is told of by chance, or learnt from. */
const TIMES_MIN = 5;
const LASTS_MIN_MS = 2_000;
/** A program that has not been refused for so long may be served again, ms. */
const OVER_MS = 2_000;

export function createRefusals(): Refusals {
  return { known: new Map(), sent: new Map() };
}

/** Programs as such: not what a client library or an operator's program does by itself. */
const PROGRAMS: ReadonlySet<number> = new Set([
  ConnUse.workload,
  ConnUse.console,
  ConnUse.paced,
  ConnUse.bound,
  ConnUse.replay,
  ConnUse.mixed,
]);

/** Errors that no waiting ends: after all others simulated clients try again a little later, as they should. */
const LASTING: ReadonlySet<string> = new Set(['NOAUTH', 'NOPERM', 'CROSSSLOT']);

type Caller = 'person' | 'simulated' | 'none';

/** A person's program may follow redirections or not; simulated clients all do. */
function callerOf({ world, client }: Call): Caller {
  if (client.outside !== null) return 'person';
  const { net, clients } = world;
  const row = (client.socket ^ 1) * SOCKET_WORDS;
  if (client.socket < 0 || net.words[row + Word.process] !== clients.process) return 'none';
  const use = clients.conns[net.words[row + Word.ref] as number]?.use ?? -1;
  if (use === ConnUse.console) return 'person';
  return PROGRAMS.has(use) ? 'simulated' : 'none';
}

/** A server refuses a command. */
export function noteRefusal(call: Call, text: string): void {
  const [error = '', slot = ''] = text.split(' ', 2);
  if (error === 'ERR' || error === 'EXECABORT') return;
  const caller = callerOf(call);
  if (caller === 'none') return;
  const { world, server } = call;
  if (caller === 'simulated' && !LASTING.has(error)) return;
  if (error !== 'MOVED' && error !== 'ASK') return count(world, server.process, error);
  noteRedirection(world, server.process, error, Number(slot));
}

function noteRedirection(world: World, node: number, error: string, slot: number): void {
  const { sent } = world.ledger.refusals;
  const now = nowMs(world);
  for (const [each, one] of sent) {
    const isAgain = each === slot && one.node === node;
    const ageMs = now - one.atMs;
    if (ageMs < (isAgain ? HEARING_MS : FOLLOWING_MS)) continue;
    sent.delete(each);
    if (ageMs < BREAK_MS) count(world, one.node, one.error);
  }
  sent.set(slot, laidOut({ node, error, atMs: now }));
}

/** A command is executed: if its program was sent here, it has followed. */
export function noteArrival(call: Call, spec: CommandSpec): void {
  const { world, server, argv } = call;
  const { sent } = world.ledger.refusals;
  if (sent.size === 0 || callerOf(call) !== 'person') return;
  const key = argv[keyPositions(spec, argv)[0] ?? -1];
  const slot = key === undefined ? -1 : keySlot(key);
  if (sent.get(slot)?.node !== server.process) sent.delete(slot);
}

function count(world: World, node: number, error: string): void {
  const { known } = world.ledger.refusals;
  const now = nowMs(world);
  const name = `${node} ${error}`;
  const one = known.get(name);
  if (one === undefined || now - one.lastMs > BREAK_MS)
    known.set(name, laidOut({ node, error, sinceMs: now, lastMs: now, times: 1 }));
  else {
    one.lastMs = now;
    one.times++;
  }
}

/** Those that go on now, and that nobody has learnt from. */
export function standingRefusals(world: World): readonly Refusal[] {
  const now = nowMs(world);
  return [...world.ledger.refusals.known.values()].filter(
    ({ sinceMs, lastMs, times }) =>
      times >= TIMES_MIN && lastMs - sinceMs >= LASTS_MIN_MS && now - lastMs < OVER_MS,
  );
}
