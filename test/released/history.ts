import type { TraceEvent } from '../../src/protocol/Trace.ts';

/**
 * The failure detections, elections and role changes of a run, one line for each. Their times are
 * in microseconds, so almost any change in the simulation alters them.
 */
export function historyOf(events: readonly TraceEvent[]): readonly string[] {
  return events
    .filter(({ kind }) => /^(node\.p?fail$|failover\.(started|won)$|role\.)/.test(kind))
    .map(({ atUs, kind, node }) => `${atUs} ${kind} ${node}`);
}
