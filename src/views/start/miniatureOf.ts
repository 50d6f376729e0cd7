import { layoutMiniature } from '../../charts/timeline/layoutMiniature.ts';
import type { Miniature } from '../../protocol/Miniature.ts';
import type { RunSetup } from '../../protocol/RunSetup.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { TraceEvent } from '../../protocol/Trace.ts';
import { topologyOf } from '../../formats/setup/countSetup.ts';

/** The picture of a run up to the moment of its summary; the build draws those of offered runs in the same way. */
export function miniatureOf(
  setup: RunSetup,
  summary: RunSummary,
  trace: readonly TraceEvent[],
): Miniature {
  return layoutMiniature(summary, trace, topologyOf(setup).start === 'strangers');
}
