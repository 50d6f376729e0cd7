/**
 * Real time: brings the world up to now, gives it what came in, and lets it run ahead a little until the
 * answers are out.
 *
 * One turn serves everything that one round of the process's own event loop brought, as a redis-server
 * serves one epoll. The lead over the wall clock is bounded, so the model's CPU costs are felt.
 */
import type { LiveWorld } from '../host/live/LiveWorld.ts';
import type { OutsideEvent } from '../protocol/Outside.ts';
import type { OutsideInput } from '../protocol/WorldInput.ts';
import type { Clock } from './Clock.ts';
import { clearTimeout, monotonicMs, nextRound, setImmediate, setTimeout } from './realTime.ts';
import { awaitTick, WallClock } from './WallClock.ts';

export interface LoopListener {
  /** In the order in which they happened. */
  onEvents(events: readonly OutsideEvent[]): void;
  /** At the end of every turn. */
  onTurn(): void;
}

/** Most events between two looks at the clock. */
const EVENTS_PER_LOOK = 512;
/** A turn gives way to the sockets after this long. */
const SLICE_MS = 8;
/** The world may lead the wall by this; by the second while answers of this very turn are still to come. */
const LEAD_US = 1_000;
const LEAD_US_MAX = 5_000;
/** The virtual time by which a turn may always run ahead from where it stands, whatever the lead. */
const AHEAD_US_MIN = 300;
const STEP_US = 32;
/** Turns come as often while something was heard lately. */
const BUSY_WAIT_MS = 1;
const BUSY_MS = 20;
const IDLE_WAIT_MS = 10;
/** Rounds of the event loop in which a program of this process reads, reacts and is read; and most, if it never stops. */
const QUIET_ROUNDS = 3;
const EXCHANGE_ROUNDS_MAX = 12;

/** Somebody waited for a world that was closed meanwhile. */
export class LoopStopped extends Error {}

export class Loop {
  /** The bridge's sockets are unreferenced, so only the loop's timer can keep the process alive. */
  keepsProcessAlive = true;
  private world: LiveWorld;
  private clock: Clock;
  private readonly listener: LoopListener;
  private pending: OutsideInput[] = [];
  /** Connections that were given bytes in this turn and have not been answered. */
  private readonly asked = new Set<number>();
  private isScheduled = false;
  private isStopped = false;
  private timer: NodeJS.Timeout | null = null;
  private heardMs = -Infinity;
  private wall = new WallClock();
  /** Counts what passes between world and programs, either way. */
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

  /** Goes on with another world; what came in for the former one is dropped. */
  replace(world: LiveWorld, clock: Clock): void {
    [this.world, this.clock, this.pending, this.wall] = [world, clock, [], new WallClock()];
    this.start();
  }

  /** Resolves when the world has come so much further, and programs have heard what it told them meanwhile. */
  async leap(us: number): Promise<void> {
    const { world, clock, traffic } = this;
    clock.leap(us);
    const targetUs = clock.nowUs();
    for (this.turn(); !this.isStopped && this.world === world && world.nowUs < targetUs;)
      await nextRound();
    if (this.traffic !== traffic || monotonicMs() - this.exchangedMs > SLICE_MS)
      await this.exchange();
    if (this.isStopped) throw new LoopStopped('this world is closed');
  }

  /** Resolves when nothing more passes between world and programs for now. */
  async exchange(): Promise<void> {
    for (let round = 0, quiet = 0; quiet < QUIET_ROUNDS && round < EXCHANGE_ROUNDS_MAX; round++) {
      const { traffic } = this;
      this.turn();
      await nextRound();
      quiet = this.traffic === traffic ? quiet + 1 : 0;
    }
    this.exchangedMs = monotonicMs();
  }

  /** Gives the world an input from outside in this round of the event loop. */
  give(input: OutsideInput): void {
    this.pending.push(input);
    this.traffic++;
    this.wake();
  }

  /** Acts on the world as it is now. */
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
      this.heardMs = startMs;
      this.giveAll();
      this.runAhead();
    }
    this.deliver();
    this.listener.onTurn();
    if (!isThere) this.wake();
    this.arm(startMs);
  }

  /** @returns false when the time of this turn was not enough */
  private catchUp(): boolean {
    const { world, clock } = this;
    clock.forgive(world.nowUs);
    const targetUs = clock.nowUs();
    const endMs = monotonicMs() + SLICE_MS;
    while (!world.advance(targetUs, EVENTS_PER_LOOK)) if (monotonicMs() > endMs) return false;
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
      world.advance(Math.min(world.nowUs + STEP_US, horizonUs), EVENTS_PER_LOOK);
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
    const isBusy = nowMs - this.heardMs < BUSY_MS;
    this.timer = setTimeout(() => this.turn(), isBusy ? BUSY_WAIT_MS : IDLE_WAIT_MS);
    if (!this.keepsProcessAlive) this.timer.unref();
  }

  /** The nodes' wall clocks show the true time, also after this machine slept or was set right. */
  private followWall(nowMs: number): void {
    const offsetUs = this.wall.look(nowMs, this.clock.wallOffsetUs());
    if (offsetUs === null) return;
    this.pending.push({ type: 'clock.set', offsetUs });
  }
}
