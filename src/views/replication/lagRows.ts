import type { Rows } from '../../base/csv.ts';
import { seriesRows } from '../../charts/series/seriesRows.ts';
import { runStore } from '../../store/run.ts';
import { lagSeries } from '../lagSamples.ts';
import { LagField } from '../../protocol/LagSnapshot.ts';

/** Exports each replica's lag over its chart's time range as rows. */
export function lagRows(): Rows {
  const { summary, transport } = runStore.getState();
  const rows = (summary?.nodes ?? []).flatMap(({ index, name }) => {
    const series = lagSeries(index);
    if (series === undefined) return [];
    const samples = seriesRows(series, [LagField.bytes, LagField.ageUs], transport.nowUs);
    return samples.map((sample) => [name, ...sample]);
  });
  return [['replica', 'time_s', 'behind_bytes', 'behind_us'], ...rows];
}
