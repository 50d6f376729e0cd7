/** Names the causes that the run's state shows, and that a replay would attribute to something else. */
import type { Cause, CauseFactor, Symptom } from '../../protocol/Diagnosis.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import { findNeedlessFailover } from '../headline/needlessFailover.ts';

export function presentCause(symptom: Symptom, summary: RunSummary): Cause | null {
  const factor = crowdedBuffers(symptom, summary) ?? shortDownAfter(symptom, summary);
  return factor && { named: [factor], chain: [factor] };
}

/** A replay without `maxmemory` would blame that limit, although a client's buffer would fill any limit. */
function crowdedBuffers({ answer }: Symptom, { load }: RunSummary): CauseFactor | null {
  const [node] = load.problems.find((problem) => 'clientBuffers' in problem)?.nodes ?? [];
  return node === undefined || answer !== 'OOM' ? null : { kind: 'clientBuffers', node };
}

/** A replay would blame the fault that began the first failover. */
function shortDownAfter({ kind, node }: Symptom, summary: RunSummary): CauseFactor | null {
  if (kind !== 'replaced' && kind !== 'restless') return null;
  const failover = findNeedlessFailover(summary, kind === 'replaced' ? node : undefined);
  return failover && { kind: 'shortDownAfter', valueMs: failover.downAfterMs };
}
