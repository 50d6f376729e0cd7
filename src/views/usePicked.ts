import { useMemo } from 'react';
import type { TraceEvent } from '../protocol/Trace.ts';
import { useTrace } from '../store/trace.ts';
import { TracePick } from '../store/TracePick.ts';

/**
 * Returns the trace events that a list shows.
 *
 * @param pick must keep its identity for as long as it selects the same events
 */
export function usePicked<Row>(pick: (event: TraceEvent) => Row | null): readonly Row[] {
  const { list, version, epoch } = useTrace((trace) => trace);
  const picked = useMemo(() => new TracePick(pick), [pick]);
  return useMemo(
    () => (version < 0 ? [] : picked.read(list, epoch)),
    [picked, list, version, epoch],
  );
}
