/**
 * Records every node's replication lag over the last minute of virtual time. Samples come from the
 * state snapshots as they arrive and, during a seek, directly from the simulation worker. They are
 * stored outside React and sampling never stops, so a panel opened later can show the past minute.
 */
import { SECOND_US } from '../../../../model/base/timeUnits.ts';
import { isLargeCluster } from '../../../charts/large/isLargeCluster.ts';
import { RingSeries } from '../../../charts/series/RingSeries.ts';
import { FrameHeader, NodeField, type FrameView } from '../../../../model/protocol/Frame.ts';
import { LAG_STEP_US, LagField, type LagSnapshot } from '../../../../model/protocol/LagSnapshot.ts';
import type { HostEvents } from '../../../../model/protocol/messages.ts';
import { onPassedLag, readLagSnapshot } from '../../../store/passedLag.ts';
import { HeldLag } from '../../../charts/replication/HeldLag.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { perRun } from '../../../store/session/scoped.ts';

/** The longest span a chart shows. */
const SPAN_US = 60_000_000;
const UNKNOWN = [Number.NaN, Number.NaN, 0];

export const lagSamplesOf = perRun(
  () => ({
    series: [] as RingSeries[],
    longSeries: [] as (RingSeries | undefined)[],
    shown: {
      bytes: new HeldLag(),
      us: new HeldLag(NodeField.lagUs),
    },
  }),
  startLagSampling,
);
/** The timeline also needs each replica's lag for an hour, which a large cluster has no memory for. */
const LONG_SERIES = { stepUs: SECOND_US, buckets: 3_600, fields: 1 };

function startLagSampling(session: RunSession): void {
  session.frames.listen((frame) => sampleFrame(session, frame));
  onPassedLag(session, (passed) => samplePassed(session, passed));
}

/**
 * Returns a replica's lag as a time, or NaN if there is no sample. It is the peak of a whole second
 * if `isCoarse` is set, or if the finer samples of that time have been overwritten.
 */
export function lagUsAt(session: RunSession, node: number, atUs: number, isCoarse = false): number {
  const samples = lagSamplesOf(session);
  const fine = samples.series[node];
  const last = Math.floor(atUs / LAG_STEP_US);
  // Fast playback skips steps, so a sample holds until the next one, for up to a second.
  for (let step = last; fine && step > last - SECOND_US / LAG_STEP_US; step--) {
    const hasSample = !Number.isNaN(fine.at(step, LagField.isFullSync));
    if (hasSample && !(isCoarse && samples.longSeries[node])) return fine.at(step, LagField.ageUs);
  }
  return samples.longSeries[node]?.at(Math.floor(atUs / SECOND_US), 0) ?? Number.NaN;
}

export function lagSeries(session: RunSession, node: number): RingSeries | undefined {
  return lagSamplesOf(session).series[node];
}

/** Returns a replica's lag, as displayed throughout the Overview. */
export function shownLag(
  session: RunSession,
  node: number,
  unit: 'bytes' | 'us' = 'bytes',
): number {
  return lagSamplesOf(session).shown[unit].of(node);
}

function samplePassed(
  session: RunSession,
  { moments, validUntilUs }: HostEvents['lag.passed'],
): void {
  const samples = lagSamplesOf(session);
  if (validUntilUs !== null)
    for (const one of [...samples.series, ...samples.longSeries]) one?.forgetAfter(validUntilUs);
  for (const moment of moments) keep(session, moment);
}

function sampleFrame(session: RunSession, frame: FrameView): void {
  keep(session, readLagSnapshot(frame));
  const isPlaying = frame.header[FrameHeader.playing] === 1;
  for (const held of Object.values(lagSamplesOf(session).shown))
    held.update(frame, performance.now(), isPlaying);
}

function keep(session: RunSession, { atUs, nodes }: LagSnapshot): void {
  const samples = lagSamplesOf(session);
  for (const [node, lag] of nodes.entries())
    (samples.series[node] ??= createSeries()).samplePeak(atUs, lag ?? UNKNOWN);
  if (isLargeCluster(nodes.length)) return;
  for (const [node, lag] of nodes.entries())
    if (lag !== null)
      (samples.longSeries[node] ??= new RingSeries(LONG_SERIES)).samplePeak(atUs, [
        lag[LagField.ageUs] ?? Number.NaN,
      ]);
}

function createSeries(): RingSeries {
  return new RingSeries({
    stepUs: LAG_STEP_US,
    buckets: SPAN_US / LAG_STEP_US + 1,
    fields: LagField.size,
  });
}
