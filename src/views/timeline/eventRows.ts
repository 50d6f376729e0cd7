import type { Rows } from '../../base/csv.ts';
import { traceStore } from '../../store/trace.ts';
import type { RunWords } from './useRunWords.ts';

/** Returns the run's trace events as rows for CSV export. */
export function eventRows({ nameOf, textOf }: RunWords): Rows {
  const rows = traceStore.getState().list.events.map((event) => {
    const { atUs, node, kind } = event;
    return [atUs / 1e6, node < 0 ? null : nameOf(node), kind, textOf(event)];
  });
  return [['time_s', 'node', 'kind', 'event'], ...rows];
}
