/** Maps real time to the virtual time that the simulation should have reached. */
import { monotonicMs, wallMs } from './realTime.ts';

/**
 * The largest lag behind real time that the simulation tries to catch up on. A larger lag means
 * that this Node process was suspended or the machine is too slow.
 */
const DEBT_US_MAX = 30_000_000;

export class Clock {
  private anchorMs: number;
  private anchorUs: number;
  private readonly startWallUs: number;
  /**
   * Total time that was fast-forwarded. The simulation's time is ahead of real time by this amount.
   */
  private fastForwardedUs = 0;

  /**
   * @param atUs the current virtual time
   * @param startWallUs the wall-clock time at virtual time 0
   */
  constructor(atUs: number, startWallUs: number) {
    this.anchorMs = monotonicMs();
    this.anchorUs = atUs;
    this.startWallUs = startWallUs;
  }

  nowUs(): number {
    return this.anchorUs + Math.floor((monotonicMs() - this.anchorMs) * 1_000);
  }

  skipAhead(us: number): void {
    this.anchorUs += us;
    this.fastForwardedUs += us;
  }

  /**
   * Resets the clock to the simulation's time, `worldUs`, if the simulation lags too far behind to
   * catch up.
   */
  dropBacklog(worldUs: number): void {
    if (this.nowUs() - worldUs <= DEBT_US_MAX) return;
    this.anchorMs = monotonicMs();
    this.anchorUs = worldUs;
  }

  /**
   * Returns the offset in µs to add to virtual time, so that the simulated hosts' wall clocks show
   * real time plus all fast-forwarded time.
   */
  wallOffsetUs(): number {
    return wallMs() * 1_000 + this.fastForwardedUs - (this.startWallUs + this.nowUs());
  }
}
