import type { Rows } from '../../base/csv.ts';
import { livePhases } from './livePhases.ts';

/**
 * Returns a failover's phases as rows for CSV export. The time columns are empty for phases that
 * have not started.
 */
export function phaseRows(id: string): Rows {
  const rows = livePhases(id).phases.map((phase) => {
    const { name, state, startUs, endUs, expectedMinUs, expectedMaxUs, verdict } = phase;
    const hasBegun = state === 'running' || state === 'done';
    const times = hasBegun ? [startUs / 1e6, (endUs - startUs) / 1000] : [null, null];
    const promise =
      verdict === 'free' ? [null, null] : [expectedMinUs / 1000, expectedMaxUs / 1000];
    return [name, state, ...times, ...promise];
  });
  return [['phase', 'state', 'start_s', 'took_ms', 'promised_min_ms', 'promised_max_ms'], ...rows];
}
