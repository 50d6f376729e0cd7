/**
 * The boundary around what one process does: for whom the engine worked when it threw, and how that process ends.
 *
 * A failure may have left anything half done, so the world that it happened in is given up. The host goes back to
 * the event before and gives a `process.crash` there: every replay obeys that input, however deep its own stack is.
 */
import { shorten } from '../base/shorten.ts';
import type { ProcessCrashInput } from '../protocol/WorldInput.ts';
import { stopClients } from './clients/stopClients.ts';
import { breakOffAll } from './clients/outside.ts';
import { EventKind } from './kernel/EventKind.ts';
import { emptyScratch, takeNoted } from './kernel/failure.ts';
import { CLIENTS, OUTSIDE, runningProcess, type Process } from './kernel/Process.ts';
import { emit } from './kernel/trace.ts';
import type { World } from './kernel/World.ts';
import { SOCKET_WORDS, Word } from './network/Network.ts';
import { shownWordsAt } from './commands/monitoring/shownWords.ts';
import { crashServer } from './server/crashServer.ts';
import { commandInHand } from './server/propagation.ts';
import type { ServerState } from './server/ServerState.ts';

export interface Failure {
  /** Events that the failed call had handled before; null: it was an input that failed. */
  readonly handled: number | null;
  /** Moment of the event that failed, µs. */
  readonly atUs: number;
  /** The process that it ends: a node, or the clients. */
  readonly process: number;
  /** Words of the command that it was executing, shortened; empty = none. */
  readonly words: readonly string[];
}

/** As many as anybody reads, each as long as a crashed redis-server prints it. */
const WORDS_MAX = 16;
const WORD_BYTES_MAX = 128;
/** Characters of the command that the event's sentence shows. */
const COMMAND_CHARS_MAX = 40;

/** The failure that `thrown` means for the world in which it was thrown; null: no process can be named. */
export function failureIn(world: World, thrown: unknown): Failure | null {
  const noted = takeNoted(thrown);
  const argv = commandInHand();
  const process = runningProcess()?.index ?? noted?.owner ?? ownerOfEvent(world);
  emptyScratch();
  if (noted === null || process === null) return null;
  return {
    handled: noted.handled,
    atUs: world.nowUs,
    process,
    words: shownOf(world.servers[process] ?? null, argv),
  };
}

function shownOf(server: ServerState | null, argv: readonly string[]): string[] {
  if (argv.length === 0) return [];
  const shown = shownWordsAt(server, argv);
  return shown.slice(0, WORDS_MAX).map((word) => word.slice(0, WORD_BYTES_MAX));
}

/** Events whose first number is a process. */
const OF_PROCESSES: ReadonlySet<number> = new Set([
  EventKind.processWake,
  EventKind.serverTimer,
  EventKind.clientTimer,
  EventKind.diskDone,
  EventKind.childDone,
  EventKind.processStart,
  EventKind.callOver,
  EventKind.beatArrive,
]);

/** The process of an event that was handled outside any loop: the short ways of what is expected, timers, starts. */
function ownerOfEvent({ wheel, net }: World): number | null {
  if (OF_PROCESSES.has(wheel.kind)) return wheel.a;
  if (wheel.kind !== EventKind.netArrive) return null;
  return net.words[(wheel.a ^ 1) * SOCKET_WORDS + Word.process] ?? null;
}

/** Handler of the input. */
export function crashProcess(world: World, input: ProcessCrashInput): void {
  const { process, error, words } = input;
  const facts = { error, command: shorten(words.join(' '), COMMAND_CHARS_MAX) };
  if (process >= 0) return crashServer(world, world.processes[process] as Process, facts, words);
  world.cause = emit(world, -1, 'client.crashed', facts);
  if (process === CLIENTS) stopClients(world);
  else if (process === OUTSIDE && world.outside !== null) breakOffAll(world, world.outside);
}
