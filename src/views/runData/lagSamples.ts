/**
 * Records every node's replication lag over the last minute of virtual time. Samples come from the
 * state snapshots that are drawn and, during a seek, directly from the simulation worker. They are
 * stored outside React and sampling never stops, so a panel opened later can show the past minute.
 */
import { RingSeries } from '../../charts/series/RingSeries.ts';
import { FrameHeader, NodeField, type FrameView } from '../../protocol/Frame.ts';
import { LAG_STEP_US, LagField, type LagSnapshot } from '../../protocol/LagSnapshot.ts';
import type { HostEvents } from '../../protocol/messages.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { onPassedLag, readLagSnapshot } from '../../store/passedLag.ts';
import { frames } from '../../store/link/link.ts';
import { HeldLag } from '../../charts/replication/HeldLag.ts';

/** The longest span a chart shows. */
const SPAN_US = 60_000_000;
const UNKNOWN = [Number.NaN, Number.NaN, 0];

const series: RingSeries[] = [];
let lastSerial = -1;
const shown = {
  bytes: new HeldLag(),
  us: new HeldLag(NodeField.lagUs),
  writes: new HeldLag(NodeField.lagWrites),
};

export function startLagSampling(): void {
  onFrame(sampleFrame);
  onPassedLag(samplePassed);
}

export function lagSeries(node: number): RingSeries | undefined {
  return series[node];
}

/** Returns a replica's lag, as displayed throughout the Overview. */
export function shownLag(node: number, unit: keyof typeof shown = 'bytes'): number {
  return shown[unit].of(node);
}

function samplePassed({ moments, validUntilUs }: HostEvents['lag.passed']): void {
  if (validUntilUs !== null) {
    for (const one of series) one.forgetAfter(validUntilUs);
    // Do not sample a state snapshot that is still waiting to be drawn, because it belongs to the
    // previous run or to a discarded history.
    lastSerial = frames.serial;
  }
  for (const moment of moments) keep(moment);
}

function sampleFrame(frame: FrameView | null, timeMs: number, serial: number): void {
  if (frame === null || serial === lastSerial) return;
  lastSerial = serial;
  keep(readLagSnapshot(frame));
  const isPlaying = frame.header[FrameHeader.playing] === 1;
  for (const held of Object.values(shown)) held.update(frame, timeMs, isPlaying);
}

function keep({ atUs, nodes }: LagSnapshot): void {
  for (const [node, lag] of nodes.entries())
    (series[node] ??= createSeries()).samplePeak(atUs, lag ?? UNKNOWN);
}

function createSeries(): RingSeries {
  return new RingSeries({
    stepUs: LAG_STEP_US,
    buckets: SPAN_US / LAG_STEP_US + 1,
    fields: LagField.size,
  });
}
