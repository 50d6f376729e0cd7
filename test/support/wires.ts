/**
 * Bare TCP without a server: two machines, each with a process that logs its socket events.
 * `wires().dial()` connects a to b, and `events` holds the log.
 */
import { handleEvents, runEvents } from '../../src/simulator/engine/kernel/dispatch.ts';
import { EventKind } from '../../src/simulator/engine/kernel/EventKind.ts';
import {
  createProcess,
  driveProcesses,
  onProcessWake,
  wakeProcess,
  type Process,
} from '../../src/simulator/engine/kernel/Process.ts';
import { createTraceSink } from '../../src/simulator/engine/kernel/TraceSink.ts';
import { createKernel, type World } from '../../src/simulator/engine/kernel/World.ts';
import { connect } from '../../src/simulator/engine/network/connect.ts';
import { addFault, healFault } from '../../src/simulator/engine/network/faults.ts';
import { handleNetworkEvents } from '../../src/simulator/engine/network/handleNetworkEvents.ts';
import { createNetwork, SocketBit } from '../../src/simulator/engine/network/Network.ts';
import {
  closeAllSockets,
  closeSocket,
  hasUnread,
  readSegments,
  takeEvents,
} from '../../src/simulator/engine/network/sockets.ts';
import { canSend, send } from '../../src/simulator/engine/network/transmit.ts';
import type { NetworkSetup } from '../../src/model/protocol/RunSetup.ts';
import { loseUnsentPackets } from '../../src/simulator/engine/network/powerCut.ts';
import { listen } from '../../src/simulator/engine/network/listeners.ts';
import { addMachine, machineOfHost } from '../../src/simulator/engine/kernel/Machine.ts';

/**
 * The test processes have their own process kind, so that they do not replace the driver of another
 * kind.
 */
const WIRE = 'wire' as 'clients';
export const PORT = 22_001;

export interface SocketEvent {
  readonly at: 'a' | 'b';
  readonly what: 'connected' | 'refused' | 'accepted' | 'data' | 'end' | 'reset' | 'writable';
  /** The time in µs since the test started measuring. */
  readonly atUs: number;
  readonly payload?: string | number;
}

export class Wires {
  readonly world: World;
  readonly events: SocketEvent[] = [];
  /** Whether each side reads incoming data. */
  readonly reads = { a: true, b: true };
  /** The maximum number of bytes per read. */
  readBudget = 1e9;
  /** Sockets that b accepted, oldest first. */
  readonly accepted: number[] = [];

  constructor(options: Partial<NetworkSetup>) {
    wire();
    this.world = createKernel(1, createTraceSink());
    const { world } = this;
    for (const ip of ['10.0.0.1', '10.0.0.2']) addMachine(world, ip);
    world.processes = [0, 1].map((index) =>
      createProcess(index, 'ab'[index] as string, WIRE, index, PORT),
    );
    world.servers = [null, null];
    for (const process of world.processes) process.state = 'running';
    const defaults = {
      latencyUs: 100,
      jitterUs: 0,
      lossPermille: 0,
      bandwidthBps: 0,
      clientLatencyUs: 100,
    };
    world.net = createNetwork(world, { ...defaults, ...options }, 99);
    driveProcesses(WIRE, (_world, process) => this.#look(process));
    listen(this.b, PORT);
  }

  get a(): Process {
    return this.world.processes[0] as Process;
  }

  get b(): Process {
    return this.world.processes[1] as Process;
  }

  run(ms: number): void {
    runEvents(this.world, this.world.nowUs + Math.round(ms * 1000), Infinity);
  }

  /** Starts a connect from a to b and returns a's socket. */
  dial(noDelay = true): number {
    return connect(this.world, this.a, '10.0.0.2', PORT, {
      role: 1,
      ref: 0,
      noDelay,
      atUs: this.world.nowUs,
    });
  }

  /** Connects, waits until both sides are established, and returns a's socket. */
  connect(noDelay = true): number {
    const socket = this.dial(noDelay);
    this.run(1);
    this.events.length = 0;
    return socket;
  }

  write(socket: number, payload: string | number, bytes = 100): boolean {
    if (!canSend(this.world.net, socket)) return false;
    send(this.world, socket, bytes, payload, this.world.nowUs);
    return true;
  }

  close(socket: number): void {
    closeSocket(this.world, socket);
  }

  /** Kills the process. With `silent`, its machine fails too. */
  kill(process: Process, silent = false): void {
    process.state = 'dead';
    process.incarnation++;
    closeAllSockets(this.world, process, silent);
    if (silent) loseUnsentPackets(this.world, process.host);
    if (silent) machineOfHost(this.world, process.host).isUp = false;
  }

  cut(ways: 'both' | 'aToB' | 'bToA' = 'both'): void {
    const [from, to] = ways === 'bToA' ? [1, 0] : [0, 1];
    const how = { ways: ways === 'both' ? 'both' : 'one', clients: false, amount: 0 } as const;
    addFault(this.world, { kind: 'cut', from: [from], to: [to], ...how });
  }

  fault(kind: 'slow' | 'lossy', amount: number): void {
    addFault(this.world, { kind, from: [0], to: [1], ways: 'both', clients: false, amount });
  }

  heal(): void {
    healFault(this.world, 'all');
  }

  /** One side's socket events as text, including data payloads. */
  received(at: 'a' | 'b'): string[] {
    return this.events
      .filter((each) => each.at === at)
      .map(({ what, payload }) => (payload === undefined ? what : `${what} ${String(payload)}`));
  }

  /** The time in µs of one side's `index`-th event of a kind. */
  momentOf(at: 'a' | 'b', what: SocketEvent['what'], index = 0): number {
    return this.events.filter((each) => each.at === at && each.what === what)[index]?.atUs ?? NaN;
  }

  #look(process: Process): void {
    const { world } = this;
    const { ready } = process;
    process.ready = [];
    for (const socket of ready) this.#serve(process, socket, takeEvents(world.net, socket));
  }

  #serve(process: Process, socket: number, bits: number): void {
    const at = process === this.a ? 'a' : 'b';
    const note = (what: SocketEvent['what'], payload?: string | number): void => {
      const atUs = this.world.nowUs;
      this.events.push(payload === undefined ? { at, what, atUs } : { at, what, atUs, payload });
    };
    if ((bits & SocketBit.acceptPending) !== 0) {
      this.accepted.push(socket);
      note('accepted');
    }
    if ((bits & SocketBit.connected) !== 0) note('connected');
    if ((bits & SocketBit.connectFailed) !== 0) return note('refused');
    if ((bits & SocketBit.reset) !== 0) {
      note('reset');
      return closeSocket(this.world, socket);
    }
    if ((bits & SocketBit.writable) !== 0) note('writable');
    if (this.reads[at] && hasUnread(this.world.net, socket)) {
      readSegments(this.world, socket, this.readBudget, (payload) =>
        note('data', payload as string | number),
      );
    }
    if ((bits & SocketBit.eof) !== 0 && !hasUnread(this.world.net, socket)) note('end');
  }

  /** Makes a side that had stopped reading poll its sockets again. */
  readAgain(at: 'a' | 'b', socket: number): void {
    this.reads[at] = true;
    const process = at === 'a' ? this.a : this.b;
    process.ready.push(socket);
    wakeProcess(this.world, process, this.world.nowUs);
  }
}

export function wires(options: Partial<NetworkSetup> = {}): Wires {
  return new Wires(options);
}

function wire(): void {
  handleEvents(EventKind.processWake, onProcessWake);
  handleNetworkEvents();
}
