/**
 * Runs until the next event of one of the given kinds. If none occurs, the run stops after a time limit and
 * the page shows a notice.
 */
import { RUN_US_MAX } from '../../../model/protocol/limits.ts';
import type { TraceKind } from '../../../model/protocol/Trace.ts';
import { requestOrNotify } from '../actions.ts';
import { notify } from '../notices.ts';
import type { RunSession } from '../session/session.ts';

/**
 * The maximum time to wait for the event, as a multiple of the node timeout. Elections are retried
 * after at most four node timeouts, so ten are enough.
 */
const TIMEOUTS = 10;
const LEAST_US = 60_000_000;
const REDIS_TIMEOUT_MS = 15_000;

export async function runUntilNext(
  session: RunSession,
  ...eventKinds: readonly TraceKind[]
): Promise<void> {
  const { setup, transport } = session.state;
  const timeoutMs = Number(setup?.config['cluster-node-timeout'] ?? REDIS_TIMEOUT_MS);
  const limitUs = LEAST_US + TIMEOUTS * timeoutMs * 1_000;
  const atMostUs = Math.min(transport.nowUs + limitUs, RUN_US_MAX);
  const until = { kind: 'traceEvent', eventKinds, atMostUs } as const;
  if (!(await requestOrNotify(session, 'transport.runUntil', until)).ok) return;
  let hasBegun = false;
  const stop = session.subscribe((run) => {
    const { playing, nowUs } = run.transport;
    hasBegun ||= playing;
    if (playing || !hasBegun) return;
    stop();
    if (nowUs >= atMostUs)
      notify('untilNone', 'info', { seconds: Math.round(limitUs / 1_000_000) });
  });
}
