/**
 * The last minute of every node's lag, sampled from frames by virtual time.
 * Kept outside React; sampling goes on once begun, so that a panel opened later shows the past minute.
 */
import { RingSeries } from '../charts/series/RingSeries.ts';
import {
  ENDED,
  FrameHeader,
  NodeField,
  NodeRole,
  ReplLink,
  type FrameView,
} from '../protocol/Frame.ts';
import { onFrame } from '../store/link/frameLoop.ts';
import { runStore } from '../store/run.ts';

/** The longest span a chart shows. */
const SPAN_US = 60_000_000;
export const LagField = { bytes: 0, ageUs: 1, isFullSync: 2, size: 3 } as const;

const STEP_US = 100_000;
/** While the run plays, a figure stays this long on the page: the lag itself comes and goes within a millisecond. */
const HOLD_MS = 400;

let series: RingSeries[] = [];
let sampledFor = '';
let lastSerial = -1;
let shown = new Float64Array(0);
let shownAtMs = -Infinity;

export function startLagSampling(): void {
  onFrame(sampleLag);
}

export function lagSeries(node: number): RingSeries | undefined {
  return series[node];
}

/** A replica's lag in bytes, as every part of the Overview prints it. */
export function shownLag(node: number): number {
  return shown[node] ?? 0;
}

function sampleLag(frame: FrameView | null, timeMs: number, serial: number): void {
  if (frame === null || serial === lastSerial) return;
  lastSerial = serial;
  const count = Math.floor(frame.nodes.length / NodeField.size);
  const { generation, transport } = runStore.getState();
  const wanted = `${generation}/${transport.branch}/${count}`;
  if (wanted !== sampledFor) {
    series = Array.from({ length: count }, createSeries);
    sampledFor = wanted;
  }
  const atUs = frame.header[FrameHeader.nowUs] ?? 0;
  const read = (node: number, field: number): number =>
    frame.nodes[node * NodeField.size + field] ?? 0;
  for (let node = 0; node < count; node++) {
    const master = read(node, NodeField.master);
    // A process that has ended has no offset to compare with.
    const isKnown =
      read(node, NodeField.role) === NodeRole.replica &&
      master >= 0 &&
      !ENDED.includes(read(node, NodeField.state)) &&
      !ENDED.includes(read(master, NodeField.state));
    const isFullSync = isKnown && read(node, NodeField.replLink) === ReplLink.sync;
    series[node]?.samplePeak(atUs, [
      isKnown ? read(node, NodeField.lagBytes) : Number.NaN,
      isKnown ? read(node, NodeField.lagUs) : Number.NaN,
      Number(isFullSync),
    ]);
  }
  const isHeld = frame.header[FrameHeader.playing] === 1 && timeMs - shownAtMs < HOLD_MS;
  if (isHeld && shown.length === count) return;
  shown = Float64Array.from({ length: count }, (_, node) => read(node, NodeField.lagBytes));
  shownAtMs = timeMs;
}

function createSeries(): RingSeries {
  return new RingSeries({
    stepUs: STEP_US,
    buckets: SPAN_US / STEP_US + 1,
    fields: LagField.size,
  });
}
