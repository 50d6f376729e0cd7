/** Draws who suspects whom, and the messages and network faults that explain it. */
import { memoizeLast } from '../../../base/memoizeLast.ts';
import { layoutPartitionLine } from '../../../charts/ring/partitionLines.ts';
import type { RingLayout } from '../../../charts/ring/ringLayout.ts';
import { CLIENT_END, FlowField, PacketField, PacketKind } from '../../../protocol/Frame.ts';
import { drawCountdowns } from './countdowns.ts';
import { drawBeliefs } from './drawBeliefs.ts';
import { drawElection } from './drawElection.ts';
import { drawFlows } from './drawFlows.ts';
import { drawLabels } from './drawLabels.ts';
import { drawNodes } from './drawNodes.ts';
import { drawPackets } from './drawPackets.ts';
import { drawPartitions } from './drawPartitions.ts';
import { drawSentinels, drawUnansweredPings } from './drawSentinels.ts';
import { drawMessageLabels, drawMessages } from './drawSlowMotion.ts';
import { rowsWhere } from './rowsWhere.ts';
import type { DrawnPartition, Scene } from './Scene.ts';
import { suspectLabels } from './suspectLabels.ts';
import type { RingPainter } from './useRingCanvas.ts';

export function suspicionPainter(layout: RingLayout): RingPainter {
  const memoizeLines = memoizeLast<readonly DrawnPartition[]>();
  return {
    draw: drawSuspicions,
    partitionLinesOf: (faults) =>
      memoizeLines([faults], () =>
        faults.flatMap((fault) => {
          const line = layoutPartitionLine(layout, fault.from, fault.to);
          return line ? [{ fault, line }] : [];
        }),
      ),
  };
}

/** The tab is only for Cluster, but a lesson can show this drawing for Sentinels too. */
function drawSuspicions(whole: Scene): void {
  const { context, layout, frame } = whole;
  const packets = withoutDataTraffic(frame.packets, PacketField);
  const flows = withoutDataTraffic(frame.flows, FlowField);
  const scene = { ...whole, frame: { ...frame, packets, flows } };
  context.clearRect(0, 0, layout.width, layout.height);
  context.lineCap = 'butt';
  context.lineJoin = 'round';
  drawPartitions(scene);
  drawFlows(scene);
  drawUnansweredPings(scene);
  drawNodes(scene);
  drawBeliefs(scene);
  drawCountdowns(scene);
  drawElection(scene);
  drawSentinels(scene);
  drawPackets(scene);
  drawMessages(scene);
  drawLabels(scene, suspectLabels(scene));
  drawMessageLabels(scene);
  context.globalAlpha = 1;
}

function withoutDataTraffic(
  rows: Float32Array,
  { size, from, to, kind }: typeof PacketField | typeof FlowField,
): Float32Array {
  return rowsWhere(
    rows,
    size,
    (read) =>
      read(from) !== CLIENT_END && read(to) !== CLIENT_END && read(kind) !== PacketKind.replication,
  );
}
