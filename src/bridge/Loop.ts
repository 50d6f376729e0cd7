/**
 * Runs the simulation in real time. Each iteration advances the simulation to the current time and
 * applies the client input that has arrived. It then advances slightly beyond the current time,
 * until the replies have been produced.
 *
 * One iteration handles everything that arrived in one round of Node's event loop, as redis-server
 * handles one epoll result. The simulation can run ahead of the wall clock only by a bounded
 * amount, so the simulated CPU cost of commands shows up as real latency for clients.
 */
import type { LiveWorld } from '../host/live/LiveWorld.ts';
import type { OutsideEvent } from '../protocol/Outside.ts';
import type { OutsideInput } from '../protocol/WorldInput.ts';
import type { Clock } from './Clock.ts';
import { clearTimeout, monotonicMs, nextRound, setImmediate, setTimeout } from './realTime.ts';
import { awaitTick, WallClock } from './WallClock.ts';

export interface LoopListener {
  /** Receives the simulation's events for clients, in the order in which they happened. */
  onEvents(events: readonly OutsideEvent[]): void;
  /** Called at the end of every iteration. */
  onTurn(): void;
}

/** Maximum number of events to process between two reads of the clock. */
const EVENTS_PER_CLOCK_CHECK = 512;
/** Maximum real time for one loop iteration, after which the loop yields to socket I/O. */
const SLICE_MS = 8;
/**
 * The simulation normally runs ahead of the wall clock by at most `LEAD_US`, and by at most
 * `LEAD_US_MAX` while replies are pending.
 */
const LEAD_US = 1_000;
const LEAD_US_MAX = 5_000;
/**
 * A loop iteration may always advance the simulation by at least this much virtual time to produce
 * replies, even if that puts it more than `LEAD_US` ahead of the wall clock.
 */
const AHEAD_US_MIN = 300;
const STEP_US = 32;
/**
 * The loop waits `BUSY_WAIT_MS` between iterations if client input has arrived within the last
 * `BUSY_MS`, and `IDLE_WAIT_MS` otherwise.
 */
const BUSY_WAIT_MS = 1;
const BUSY_MS = 20;
const IDLE_WAIT_MS = 10;
/**
 * Traffic is considered finished after `QUIET_ROUNDS` event loop rounds without any. An in-process
 * client needs that many rounds to read a reply, react, and have its next request read.
 * `EXCHANGE_ROUNDS_MAX` bounds the wait for a client that never stops sending.
 */
const QUIET_ROUNDS = 3;
const EXCHANGE_ROUNDS_MAX = 12;

/** Thrown when the simulation is closed while a caller is waiting for it. */
export class LoopStopped extends Error {}

export class Loop {
  /**
   * Whether the loop's timer keeps the Node process alive. The nodes' sockets never do, because
   * `unref()` is called on them.
   */
  keepsProcessAlive = true;
  private world: LiveWorld;
  private clock: Clock;
  private readonly listener: LoopListener;
  private pending: OutsideInput[] = [];
  /** Connections that sent bytes in this iteration and have not received a reply yet. */
  private readonly asked = new Set<number>();
  private isScheduled = false;
  private isStopped = false;
  private timer: NodeJS.Timeout | null = null;
  private lastReceivedMs = -Infinity;
  private wall = new WallClock();
  /** Counts the inputs and events exchanged between the simulation and its clients. */
  private traffic = 0;
  private exchangedMs = 0;

  constructor(world: LiveWorld, clock: Clock, listener: LoopListener) {
    this.world = world;
    this.clock = clock;
    this.listener = listener;
  }

  start(): void {
    awaitTick();
    this.followWall(monotonicMs());
    this.wake();
  }

  stop(): void {
    this.isStopped = true;
    if (this.timer !== null) clearTimeout(this.timer);
  }

  /** Continues with another simulation, and drops the pending inputs for the previous one. */
  replace(world: LiveWorld, clock: Clock): void {
    [this.world, this.clock, this.pending, this.wall] = [world, clock, [], new WallClock()];
    this.start();
  }

  /**
   * Fast-forwards the simulation by `us`. Resolves once clients have received what the simulation
   * sent during that time.
   */
  async fastForward(us: number): Promise<void> {
    const { world, clock, traffic } = this;
    clock.skipAhead(us);
    const targetUs = clock.nowUs();
    for (this.turn(); !this.isStopped && this.world === world && world.nowUs < targetUs;)
      await nextRound();
    if (this.traffic !== traffic || monotonicMs() - this.exchangedMs > SLICE_MS)
      await this.exchange();
    if (this.isStopped) throw new LoopStopped('this world is closed');
  }

  /** Resolves when there is no more traffic between the simulation and its clients. */
  async exchange(): Promise<void> {
    for (let round = 0, quiet = 0; quiet < QUIET_ROUNDS && round < EXCHANGE_ROUNDS_MAX; round++) {
      const { traffic } = this;
      this.turn();
      await nextRound();
      quiet = this.traffic === traffic ? quiet + 1 : 0;
    }
    this.exchangedMs = monotonicMs();
  }

  /** Queues a client's input, which the simulation receives in this round of the event loop. */
  give(input: OutsideInput): void {
    this.pending.push(input);
    this.traffic++;
    this.wake();
  }

  /** Advances the simulation to the current time, then runs `work` on it. */
  act<T>(work: (world: LiveWorld) => T): T {
    if (!this.isStopped) this.catchUp();
    const result = work(this.world);
    this.wake();
    return result;
  }

  private wake(): void {
    if (this.isScheduled || this.isStopped) return;
    this.isScheduled = true;
    setImmediate(() => {
      this.isScheduled = false;
      this.turn();
    });
  }

  private turn(): void {
    if (this.isStopped) return;
    const startMs = monotonicMs();
    this.followWall(startMs);
    const isThere = this.catchUp();
    if (this.pending.length > 0) {
      this.lastReceivedMs = startMs;
      this.giveAll();
      this.runAhead();
    }
    this.deliver();
    this.listener.onTurn();
    if (!isThere) this.wake();
    this.arm(startMs);
  }

  /** @returns false if the iteration's time slice ran out before the simulation caught up */
  private catchUp(): boolean {
    const { world, clock } = this;
    clock.dropBacklog(world.nowUs);
    const targetUs = clock.nowUs();
    const endMs = monotonicMs() + SLICE_MS;
    while (!world.advance(targetUs, EVENTS_PER_CLOCK_CHECK))
      if (monotonicMs() > endMs) return false;
    return true;
  }

  private giveAll(): void {
    const inputs = this.pending;
    this.pending = [];
    for (const input of inputs) {
      if (input.type === 'outside.data') this.asked.add(input.conn);
      this.world.give(input);
    }
  }

  private runAhead(): void {
    const { world, clock, asked } = this;
    const wallUs = clock.nowUs();
    const farUs = Math.max(wallUs + LEAD_US, world.nowUs + AHEAD_US_MIN);
    const horizonUs = Math.min(farUs, wallUs + LEAD_US_MAX);
    const endMs = monotonicMs() + SLICE_MS;
    let seen = 0;
    while (asked.size > 0 && world.nowUs < horizonUs && monotonicMs() < endMs) {
      world.advance(Math.min(world.nowUs + STEP_US, horizonUs), EVENTS_PER_CLOCK_CHECK);
      const { outside } = world.sink;
      for (const event of outside.slice(seen)) asked.delete(event.conn);
      seen = outside.length;
    }
    asked.clear();
  }

  private deliver(): void {
    const events = this.world.takeOutside();
    this.traffic += events.length;
    if (events.length > 0) this.listener.onEvents(events);
  }

  private arm(nowMs: number): void {
    if (this.timer !== null) clearTimeout(this.timer);
    const isBusy = nowMs - this.lastReceivedMs < BUSY_MS;
    this.timer = setTimeout(() => this.turn(), isBusy ? BUSY_WAIT_MS : IDLE_WAIT_MS);
    if (!this.keepsProcessAlive) this.timer.unref();
  }

  /**
   * Keeps the nodes' wall clocks on real time, even after this machine has slept or its clock was
   * adjusted.
   */
  private followWall(nowMs: number): void {
    const offsetUs = this.wall.check(nowMs, this.clock.wallOffsetUs());
    if (offsetUs === null) return;
    this.pending.push({ type: 'clock.set', offsetUs });
  }
}
