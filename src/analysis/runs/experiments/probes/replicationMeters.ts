import type { MetricMeter, ProbedRun } from './MetricMeter.ts';

/** Measures the largest lag that any replica has in any sample. */
export function lagMeter({ sandbox: { engine, world } }: ProbedRun): MetricMeter {
  let worstUs = 0;
  return {
    sample: () => void (worstUs = Math.max(worstUs, engine.observers.worstLagUs(world))),
    endWindow: () => ({ replicationLagMs: worstUs / 1_000 }),
  };
}

/** Counts the +FULLRESYNC replies. Unlike `sync_full` in INFO, the count survives a master's restart. */
export function fullSyncMeter({ sandbox }: ProbedRun): MetricMeter {
  const { world } = sandbox;
  let { traceSeq } = world;
  let fullSyncs = 0;
  return {
    sample() {
      if (traceSeq === world.traceSeq) return;
      for (const { kind } of sandbox.eventsFrom(traceSeq))
        if (kind === 'repl.fullresync') fullSyncs++;
      traceSeq = world.traceSeq;
    },
    endWindow: () => ({ fullSyncs }),
  };
}
