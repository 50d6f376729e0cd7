/** Virtual time that follows the wall: how far the world should be now. */
import { monotonicMs, wallMs } from './realTime.ts';

/** A debt beyond this is not made up: the process was stopped, or this machine is too slow. */
const DEBT_US_MAX = 30_000_000;

export class Clock {
  private anchorMs: number;
  private anchorUs: number;
  private readonly startWallUs: number;
  /** The world's own time is ahead of the true one by all its leaps. */
  private leaptUs = 0;

  /** @param atUs virtual moment that is now; @param startWallUs wall clock at virtual time 0 */
  constructor(atUs: number, startWallUs: number) {
    this.anchorMs = monotonicMs();
    this.anchorUs = atUs;
    this.startWallUs = startWallUs;
  }

  nowUs(): number {
    return this.anchorUs + Math.floor((monotonicMs() - this.anchorMs) * 1_000);
  }

  leap(us: number): void {
    this.anchorUs += us;
    this.leaptUs += us;
  }

  /** The world stands at `worldUs`: forgives what cannot be made up. */
  forgive(worldUs: number): void {
    if (this.nowUs() - worldUs <= DEBT_US_MAX) return;
    this.anchorMs = monotonicMs();
    this.anchorUs = worldUs;
  }

  /** The offset that a host's wall clock must add to the virtual time to show the true time plus all leaps, µs. */
  wallOffsetUs(): number {
    return wallMs() * 1_000 + this.leaptUs - (this.startWallUs + this.nowUs());
  }
}
