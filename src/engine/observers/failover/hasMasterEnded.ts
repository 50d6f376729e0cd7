import type { TraceEvent } from '../../../protocol/Trace.ts';
import type { World } from '../../kernel/World.ts';

/**
 * A margin, in ms, for attributing a failover with no known cause to a restart of the master. The
 * restart counts as the cause if it preceded the first PFAIL or SDOWN by at most two
 * failure-detection timeouts plus this margin.
 */
const SUSPICION_LAG_MS = 2_000;

/**
 * Whether a master's process was down at any time between the fault and the promotion. This uses
 * the process's incarnations, so the reason for the exit does not matter.
 *
 * @param won null if no replica has been promoted yet
 */
export function hasMasterEnded(
  world: World,
  master: number,
  { fault, won }: { readonly fault: TraceEvent; readonly won: TraceEvent | null },
  timeoutMs: number,
): boolean {
  const isSuspicion = /^(?:node\.p?fail|sentinel\.event)$/.test(fault.kind);
  const fromMs =
    Math.floor(fault.atUs / 1_000) - (isSuspicion ? 2 * timeoutMs + SUSPICION_LAG_MS : 0);
  const toMs = Math.floor((won?.atUs ?? world.nowUs) / 1_000);
  let endedMs = -1;
  let isDown = false;
  for (const { process, startMs, endMs, ended } of world.ledger.terms.known.values()) {
    if (process !== master || startMs > toMs) continue;
    isDown = ended === 'died' && endMs <= toMs;
    if (isDown) endedMs = endMs;
  }
  return isDown || endedMs >= Math.max(0, fromMs);
}
