import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import type { BusSent } from '../../../../model/protocol/BusTraffic.ts';
import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

/** Measures what all nodes send on the cluster bus, divided by the time for which they ran. */
export function busMeter({ sandbox: { engine, world } }: ProbedRun): MetricMeter {
  const { observers } = engine;
  const previous = Array.from({ length: observers.nodeCount(world) }, (_, node) =>
    observers.busSent(world, node),
  );
  const total = { messages: 0, bytes: 0, runningUs: 0 };
  let sampledUs = world.nowUs;
  const add = (now: BusSent, before: BusSent | undefined): void => {
    // A restart resets the counters.
    const base = before?.incarnation === now.incarnation || !now.isRunning ? before : undefined;
    total.messages += Math.max(0, now.messages - (base?.messages ?? 0));
    total.bytes += Math.max(0, now.bytes - (base?.bytes ?? 0));
    if (now.isRunning) total.runningUs += world.nowUs - sampledUs;
  };
  return {
    sample() {
      for (let node = 0; node < observers.nodeCount(world); node++) {
        const now = observers.busSent(world, node);
        add(now, previous[node]);
        previous[node] = now;
      }
      sampledUs = world.nowUs;
    },
    endWindow() {
      const seconds = total.runningUs / SECOND_US || NaN;
      return {
        busMessagesPerSecond: total.messages / seconds,
        busBytesPerSecond: total.bytes / seconds,
      };
    },
  };
}
