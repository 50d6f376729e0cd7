import type { RestartResult } from '../../../protocol/RestartReport.ts';
import type { NodeIndex } from '../../../protocol/WorldInput.ts';

/** Returns the node that the sentence about a restart's cause names. */
export function subjectOf({ nodes, harms, cause }: RestartResult): NodeIndex {
  const kind = cause === 'restartLoop' ? 'crashLoop' : cause === 'rolloutStuck' ? 'stuck' : null;
  return harms.find((harm) => harm.kind === kind)?.nodes[0] ?? nodes[0] ?? 0;
}
