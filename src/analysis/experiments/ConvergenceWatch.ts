/** Looks at a run once a second, and says when nothing more will come of its faults. */
import type { RunPlan } from '../../protocol/Measuring.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import { pastOf, type TracePast } from '../../protocol/TracePast.ts';
import type { TimedInput } from '../../protocol/WorldInput.ts';
import type { Standing } from '../../engine/index.ts';
import type { EngineWorld, Observers } from '../../engine/Engine.ts';

/** A run from its first fault to its end. */
export interface WatchedRun {
  readonly first: RunSummary;
  readonly last: RunSummary;
  /** False: the time for it was up. */
  readonly isAtRest: boolean;
  /** Clients were served in its last second. */
  readonly isServed: boolean;
  readonly slowestUs: number;
  /** The most whole seconds in a row in which no command succeeded. */
  readonly silentUs: number;
}

const SECOND_US = 1_000_000;
/** Looks in a row that find it at rest: the ledger judges once a second, what all copies had the second before. */
const LOOKS_AT_REST = 3;
/** After the last input: a failover, a second election and a full copy fit into this and three time-outs. */
const PATIENCE_US = 30 * SECOND_US;
/** A program that moves slots is waited for so long. */
const PROGRAM_US = 3_600 * SECOND_US;
/** Clients that send fewer commands a second may well be silent for one. */
const BUSY_PER_SECOND = 10;

export class ConvergenceWatch {
  private readonly observers: Observers;
  private readonly world: EngineWorld;
  /** Reads on where it stopped. */
  private readonly past: TracePast;
  private readonly first: RunSummary;
  private readonly standing: Standing;
  private readonly noticeUs: number;
  private readonly lastInputUs: number;
  /** Until the last input, from the earliest one that nobody may have noticed by then. */
  private readonly spanUs: number;
  private readonly joining: number;
  private slowestUs = 0;
  private silentSeconds = 0;
  private silentSecondsMax = 0;
  private looksAtRest = 0;

  /** @param trace the list that the world writes to */
  constructor(
    look: Observers,
    { faultUs, noticeUs }: RunPlan,
    script: readonly TimedInput[],
    world: EngineWorld,
    trace: readonly TraceEvent[],
  ) {
    this.observers = look;
    this.world = world;
    this.past = pastOf(trace);
    this.first = look.summarize(world, this.past);
    this.standing = look.standingOf(world);
    this.noticeUs = noticeUs;
    this.lastInputUs = script.at(-1)?.atUs ?? faultUs;
    const noticedUs = this.lastInputUs - 2 * noticeUs;
    this.spanUs =
      this.lastInputUs - (script.find(({ atUs }) => atUs > noticedUs)?.atUs ?? this.lastInputUs);
    this.joining = script.filter(({ input }) => input.type === 'process.add').length;
  }

  /** @returns null while the run has to go on */
  look(): WatchedRun | null {
    const { observers, world } = this;
    const { ok, errors, latencyP99Us } = observers.clientSecond(world);
    const isSilent = ok === 0 && this.first.clients.okPerSecond >= BUSY_PER_SECOND;
    this.slowestUs = Math.max(this.slowestUs, latencyP99Us);
    this.silentSeconds = isSilent ? this.silentSeconds + 1 : 0;
    this.silentSecondsMax = Math.max(this.silentSecondsMax, this.silentSeconds);
    const sinceUs = world.nowUs - this.lastInputUs;
    const isServed = errors === 0 && !isSilent;
    const isLate = sinceUs >= PATIENCE_US + 3 * this.noticeUs;
    if (sinceUs <= 0 || (!isServed && !isLate)) {
      this.looksAtRest = 0;
      return null;
    }
    const last = observers.summarize(world, this.past);
    const standing = observers.standingOf(world);
    const isAtWork = last.operators.some(({ state }) => state === 'running');
    const isCalm = isServed && !isAtWork && this.isSettled(last, standing);
    this.looksAtRest = isCalm ? this.looksAtRest + 1 : 0;
    const isAtRest = this.looksAtRest >= LOOKS_AT_REST && sinceUs >= this.waitUs(last, standing);
    const goesOn = isAtWork ? sinceUs < PROGRAM_US : isCalm || !isLate;
    if (!isAtRest && goesOn && sinceUs < PROGRAM_US + 3 * this.noticeUs) return null;
    const silentUs = this.silentSecondsMax * SECOND_US;
    return { first: this.first, last, isAtRest, isServed, slowestUs: this.slowestUs, silentUs };
  }

  /** No failover is under way, no former master still takes itself for one, and replicas have their data. */
  private isSettled({ failovers, clients }: RunSummary, { masters, uncopied }: Standing): boolean {
    return (
      failovers.every(({ outcome }) => outcome !== 'running') &&
      !clients.shardOk.includes(0) &&
      masters.length <= this.standing.masters.length + this.joining &&
      uncopied.length <= this.standing.uncopied.length
    );
  }

  /**
   * How long after the last input somebody may still take a node for failed. What stays broken is noticed after the
   * time-out. What was mended may go unheard for as long again as it was broken, since TCP doubles its waits.
   */
  private waitUs({ faults, nodeFaults }: RunSummary, { states }: Standing): number {
    const isWhole = faults.length + nodeFaults.length === 0 && states.every((one) => one === 'up');
    const lateUs = isWhole ? Math.min(this.spanUs, this.noticeUs) : this.noticeUs;
    return lateUs + LOOKS_AT_REST * SECOND_US;
  }
}
