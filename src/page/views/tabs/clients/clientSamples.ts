/**
 * Records the workload's rates and latencies over the last few minutes of virtual time. The
 * simulation worker reports each second that it simulates, even during a seek. The current values
 * come from the periodic status summary, which is the only source when the page is attached to a
 * simulation that serves real clients.
 */
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import { RingSeries } from '../../../charts/series/RingSeries.ts';
import { STALL_US } from '../../../../model/protocol/Availability.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import { onClientSeconds } from '../../../store/clientSeconds.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';

/**
 * How much history of the client metrics is kept. The user can rewind this far and still see the
 * chart of the preceding minute.
 */
const SPAN_US = 600_000_000;
export const ClientField = { ok: 0, errors: 1, redirects: 2, p50Us: 3, p99Us: 4, size: 5 } as const;

const STEP_US = 100_000;

export const clientSeriesOf = perRun(
  () =>
    new RingSeries({
      stepUs: STEP_US,
      buckets: SPAN_US / STEP_US + 1,
      fields: ClientField.size,
    }),
  startClientSampling,
);

function startClientSampling(session: RunSession): void {
  onClientSeconds(session, ({ seconds, reset }) => {
    if (reset) clientSeriesOf(session).clear();
    for (const one of seconds)
      clientSeriesOf(session).sample(one.second * SECOND_US, [
        one.ok,
        one.errors,
        one.redirects,
        one.latencyP50Us,
        one.latencyP99Us,
      ]);
  });
  session.subscribe(({ summary }, previous) => {
    if (summary !== null && summary !== previous.summary) sampleClients(session, summary);
  });
}

/**
 * The time until which the samples include a part of the startup, or 0 if it was too short to show
 * in them. A sample describes the last full second before it.
 */
export function startupSamplesUs(summary: Pick<RunSummary, 'availability'> | null): number {
  const ends = summary?.availability.startupEndUs ?? [];
  const endUs = ends.includes(-1) ? Infinity : Math.max(0, ...ends);
  return endUs < STALL_US ? 0 : (Math.floor(endUs / SECOND_US) + 2) * SECOND_US;
}

function sampleClients(session: RunSession, { nowUs, clients }: RunSummary): void {
  clientSeriesOf(session).sample(nowUs, [
    clients.okPerSecond,
    clients.errorsPerSecond,
    clients.redirectsPerSecond,
    clients.latencyP50Us,
    clients.latencyP99Us,
  ]);
}
