/**
 * A server that waits in a system call for one socket: nothing else of it runs, as when MIGRATE reads its target's
 * answers, or a replica loads from its master's socket. Everything that comes meanwhile lies in its sockets.
 */
import { EventKind } from '../kernel/EventKind.ts';
import { IN_CALL, NOT_WAITING, OWN_WORK, wakeProcess, type Process } from '../kernel/Process.ts';
import type { World } from '../kernel/World.ts';
import { SOCKET_WORDS, Word } from '../network/Network.ts';
import { machineProfile } from './MachineProfile.ts';
import { serverNowUs, type ServerState } from './ServerState.ts';

declare module './ServerState.ts' {
  interface ServerSlices {
    /** Waits so far: an old time-out ends none of a later one. */
    waits: number;
  }
}

/** Goes on after a wait; `isOver`: nothing came in time. */
export type AfterCall = (world: World, server: ServerState, isOver: boolean) => void;

const after = new Map<number, AfterCall>();

/** Names what goes on when a server's wait for a socket of this role ends. */
export function goOnWith(role: number, run: AfterCall): void {
  after.set(role, run);
}

/**
 * Stops the server until `socket` has something, or until the time is up. Whoever calls this has no more to do.
 */
export function awaitSocket(
  world: World,
  server: ServerState,
  socket: number,
  timeoutUs: number,
): void {
  stopUntil(world, server, socket, serverNowUs(server) + timeoutUs);
}

/** Stops the server until `untilUs`, whatever comes; then goes on with what is named for the role `OWN_WORK`. */
export function awaitOwnWork(world: World, server: ServerState, untilUs: number): void {
  server.stats.cpuUs += server.cpuUs;
  stopUntil(world, server, OWN_WORK, Math.max(untilUs, world.nowUs + 1));
}

function stopUntil(world: World, server: ServerState, awaited: number, untilUs: number): void {
  const process = world.processes[server.process] as Process;
  process.awaits = awaited;
  process.busyUntilUs = IN_CALL;
  server.waits++;
  const { index, incarnation } = process;
  world.wheel.push(untilUs, EventKind.callOver, index, incarnation, server.waits);
}

/** The socket has something. */
export function onAwaited(world: World, process: Process): void {
  goOn(world, process, false);
}

/** Handler of `callOver`. While the process is paused nobody looks at the time. */
export function onCallOver(world: World, index: number, incarnation: number, wait: number): void {
  const process = world.processes[index] as Process;
  const isThisWait = world.servers[index]?.waits === wait && process.awaits !== NOT_WAITING;
  if (process.incarnation !== incarnation || !isThisWait) return;
  if (process.state === 'running') goOn(world, process, true);
  else world.wheel.push(world.nowUs + PAUSED_US, EventKind.callOver, index, incarnation, wait);
}

/** How often it is looked whether a paused process goes on. */
const PAUSED_US = 10_000;

function goOn(world: World, process: Process, isOver: boolean): void {
  const server = world.servers[process.index];
  if (server === null || server === undefined) return;
  const { awaits } = process;
  const hasSlept = awaits !== OWN_WORK;
  const role = hasSlept ? (world.net.words[awaits * SOCKET_WORDS + Word.role] as number) : OWN_WORK;
  process.awaits = NOT_WAITING;
  if (hasSlept) process.busyUntilUs = world.nowUs;
  server.loopStartUs = world.nowUs;
  server.cpuUs = hasSlept ? machineProfile(server.machine).wakeUs : 0;
  after.get(role)?.(world, server, isOver);
  if (process.awaits !== NOT_WAITING || world.servers[process.index] !== server) return;
  // Back in the event loop, whose iteration goes on with what has come meanwhile.
  server.stats.cpuUs += server.cpuUs;
  process.busyUntilUs = Math.max(serverNowUs(server), world.nowUs + 1);
  wakeProcess(world, process, process.busyUntilUs);
}
