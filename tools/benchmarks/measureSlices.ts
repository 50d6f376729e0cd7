/** The cost of a second of a run, from slices of it: a moment when the machine was busy weighs little. */
import { runEvents, type World } from '../../src/engine/index.ts';

export type Clock = () => number;

export interface SliceFigures {
  /** From the median slice of the measured time. */
  readonly virtualPerWall: number;
  readonly msPerVirtualSecond: number;
  /** Time of the quickest slice: it remains when nothing else runs on the machine. */
  readonly leastMs: number;
  readonly eventsPerSecond: number;
}

const SLICES = 10;

/** @param seconds virtual ones: when the measured time begins, and how long it is */
export function measureSlices(
  world: World,
  seconds: { readonly warm: number; readonly measured: number },
  nowMs: Clock,
): SliceFigures {
  const slice = seconds.measured / SLICES;
  const costs: number[] = [];
  let events = 0;
  for (let at = 1; at <= SLICES; at++) {
    const beforeMs = nowMs();
    events += runEvents(world, (seconds.warm + at * slice) * 1e6, Infinity);
    costs.push((nowMs() - beforeMs) / slice);
  }
  costs.sort((a, b) => a - b);
  const [leastMs = 0, median = 0] = [costs[0], costs[SLICES / 2]];
  return {
    virtualPerWall: 1000 / median,
    msPerVirtualSecond: median,
    leastMs,
    eventsPerSecond: events / seconds.measured,
  };
}
