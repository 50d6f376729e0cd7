import type { Rows } from '../../base/csv.ts';
import { seriesRows } from '../../charts/series/seriesRows.ts';
import { runStore } from '../../store/run.ts';
import { lagSeries } from '../runData/lagSamples.ts';
import { LagField } from '../../protocol/LagSnapshot.ts';

/** Returns each replica's lag samples in the lag chart's time range, as rows for CSV export. */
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
