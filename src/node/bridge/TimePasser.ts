/** Decides whether a wait skips simulated time or lets it pass in real time. */
import type { LiveWorld } from '../../playback/host/live/LiveWorld.ts';
import type { ClientTap } from './ClientTap.ts';
import type { Clock } from './Clock.ts';
import { recordingExpiry } from './explain/skippedExpiry.ts';
import { fastForward, type AdvanceTimers } from './fastForward.ts';
import type { Loop } from './Loop.ts';
import { monotonicMs, sleep } from './realTime.ts';
import { waitInRealTime } from './waitInRealTime.ts';

/** With `auto`, only a wait that asks for it skips time while the simulation has real clients. */
export type Skipping = 'on' | 'off' | 'auto';

const LONG_WAIT_MS = 5_000;
/** `until` waits in many short steps. Those that follow each other this closely are one wait. */
const GAP_MS_MAX = 250;
const ADVICE =
  'waiting in real time, because a client is connected whose timers cannot be skipped. To skip the wait, pass fake timers (timers: vi), or fastForward: true if the test does not depend on the client’s timers.';

type IsDone = (world: LiveWorld) => boolean;

interface Simulation {
  readonly loop: Loop;
  readonly tap: ClientTap;
  readonly session: () => { readonly world: LiveWorld; readonly clock: Clock };
  readonly log: (text: string) => void;
}

export class TimePasser {
  skipping: Skipping = 'on';
  /** Set if fast-forwarding also advances the fake timers of a test. */
  advanceTimers: AdvanceTimers | null = null;
  readonly #simulation: Simulation;
  #waitStartMs = 0;
  #lastPollMs = -Infinity;
  #hasAdvised = false;

  constructor(simulation: Simulation) {
    this.#simulation = simulation;
  }

  /** Whether a wait takes real time now, unless it asks to skip. */
  get waitsForClients(): boolean {
    const { tap, session } = this.#simulation;
    if (this.skipping !== 'auto' || this.advanceTimers !== null) return false;
    return tap.hasClients((node) => session().world.nodes()[node]?.role === 'sentinel');
  }

  /** @returns the time that has passed in µs, or null if `isDone` is still false after `usMax` */
  async wait(usMax: number, isDone: IsDone): Promise<number | null> {
    // A client that has just been created must have connected before the choice is made.
    await this.#simulation.loop.exchange();
    for (let passedUs = 0; ;) {
      const isReal = this.waitsForClients;
      let isOver = false;
      const mustStop: IsDone = (world) => {
        if (isReal) this.#adviseIfLong();
        isOver = isDone(world);
        return isOver || this.waitsForClients !== isReal;
      };
      const leftUs = Math.max(0, usMax - passedUs);
      const us = await (isReal ? this.#keepPace(leftUs, mustStop) : this.skip(leftUs, mustStop));
      if (us === null) return null;
      passedUs += us;
      if (isOver) return passedUs;
    }
  }

  /** Like `wait`, but skips the timers of connected clients too, unless skipping is off. */
  skip(usMax: number, isDone: IsDone): Promise<number | null> {
    const { loop, session, log } = this.#simulation;
    if (this.advanceTimers !== null) return fastForward(loop, usMax, isDone, this.advanceTimers);
    if (this.skipping === 'off') return waitInRealTime(loop, usMax, isDone);
    return recordingExpiry(session().world, log, () => fastForward(loop, usMax, isDone, null));
  }

  /** A manual clock stays manual. It moves in the steps of fake timers, and each step takes its real time. */
  #keepPace(usMax: number, isDone: IsDone): Promise<number | null> {
    const { loop, session } = this.#simulation;
    return session().clock.isRepeatable
      ? fastForward(loop, usMax, isDone, sleep)
      : waitInRealTime(loop, usMax, isDone);
  }

  #adviseIfLong(): void {
    const nowMs = monotonicMs();
    if (nowMs - this.#lastPollMs > GAP_MS_MAX) this.#waitStartMs = nowMs;
    this.#lastPollMs = nowMs;
    if (this.#hasAdvised || nowMs - this.#waitStartMs < LONG_WAIT_MS) return;
    this.#hasAdvised = true;
    this.#simulation.log(ADVICE);
  }
}
