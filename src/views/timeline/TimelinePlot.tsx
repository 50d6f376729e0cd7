import { useEffect, useRef } from 'react';
import type { RefObject } from 'react';
import { laneAtPx, laneRow, scrollToLane } from '../../charts/timeline/layoutRows.ts';
import { useT, type T } from '../../i18n/useT.ts';
import { cursorStore, hoverTime } from '../../store/time/cursor.ts';
import { onFrame } from '../../store/link/frameLoop.ts';
import { runClock } from '../../store/time/runClock.ts';
import { seek } from '../../store/time/seek.ts';
import { hoverNode, selectionStore, useSelection } from '../../store/selection.ts';
import { traceStore } from '../../store/trace.ts';
import { DrawnSlider } from '../../ui/DrawnSlider.tsx';
import { LiveCanvas } from '../../ui/LiveCanvas.tsx';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { useIsLargeCluster } from '../large/useIsLargeCluster.ts';
import { cameraStore, clampScroll, currentView, revealChain } from './camera.ts';
import { largePart, fetchLargePart } from './largePart.ts';
import { drawCursor } from './drawCursor.ts';
import { drawTimeline } from './drawTimeline.ts';
import styles from './TimelinePlot.module.css';
import { TimelineTip } from './TimelineTip.tsx';
import { gutterPx, timelineRows } from './timelineSpace.ts';
import { onTimelineKey } from './timelineKeys.ts';
import { runService } from './runService.ts';
import { traceModel, traceStamp } from './traceModel.ts';
import { useAnnouncedCursor } from '../chart/useAnnouncedCursor.ts';
import { plotPoint, useTimelineGestures } from './useTimelineGestures.ts';
import type { RunWords } from './useRunWords.ts';
import { LanesAxis } from './LanesAxis.tsx';
import { useSize } from '../../ui/useSize.ts';
import { chosenChain } from './origin.ts';

interface PlotProps {
  readonly words: RunWords;
  /** Receives the element that contains the drawing. */
  readonly box: RefObject<HTMLDivElement | null>;
}

/** The timeline's plot: a row (lane) for each node, the row labels, and the time cursor. */
export function TimelinePlot({ words, box }: PlotProps) {
  const t = useT();
  const slider = useRef<HTMLInputElement>(null);
  const gestures = useTimelineGestures(box);
  useAnnouncedCursor(slider);
  useRevealedEvent();
  const isLarge = useIsLargeCluster();
  useEffect(() => {
    if (isLarge) void fetchLargePart();
  }, [isLarge]);
  useRevealedLane(box);
  const { width } = useSize(box);
  return (
    <DrawnSlider
      className={styles.plot}
      inputRef={slider}
      label={t('timeline.scrubber')}
      help={t('timeline.scrubberHelp')}
      min={0}
      max={0}
      value={0}
      valueText=""
      onValue={(ms) => seek(ms * 1_000)}
      onKey={onTimelineKey}
    >
      <div
        ref={box}
        className={styles.surface}
        {...gestures}
        onPointerMove={(event) => {
          gestures.onPointerMove(event);
          pointAt(event.currentTarget, event.clientX, event.clientY);
        }}
        onPointerLeave={() => {
          hoverTime(null);
          hoverNode(null);
        }}
      >
        <LiveCanvas
          className={styles.layer}
          subscribe={onFrame}
          stamp={() => `${baseStamp()}/${words.drawn.clients}`}
          draw={(surface) => drawTimeline(surface, words.drawn)}
        />
        <LiveCanvas
          className={styles.layer}
          subscribe={onFrame}
          stamp={() => `${overlayStamp()}/${words.drawn.clients}`}
          draw={(surface) => drawOverlay(surface, t)}
        />
        <LanesAxis widthPx={width} />
        <TimelineTip words={words} box={box} />
      </div>
    </DrawnSlider>
  );
}

/**
 * Scrolls the timeline to the row of a node that is selected in another panel, if not all rows are
 * visible.
 */
function useRevealedLane(box: RefObject<HTMLElement | null>): void {
  const node = useSelection((selection) => selection.node);
  useEffect(() => {
    const model = traceModel();
    const heightPx = box.current?.clientHeight ?? 0;
    const lane = node === null ? undefined : model?.laneOfNode[node];
    if (model === null || lane === undefined || heightPx === 0) return;
    const shard = model.lanes[lane]?.shard;
    const last = model.lanes.findLastIndex((one) => one.shard === shard);
    const rows = timelineRows(model, heightPx);
    // Also scroll the node's replicas into view, as far as they fit.
    const withShard = { ...rows, scrollPx: scrollToLane(rows, last) };
    clampScroll(scrollToLane(withShard, lane));
  }, [box, node]);
}

function pointAt(box: HTMLElement, clientX: number, clientY: number): void {
  const model = traceModel();
  const point = plotPoint(box, clientX, clientY);
  if (model === null) return;
  const rows = timelineRows(model, point.heightPx);
  hoverNode(model.lanes[laneAtPx(rows, point.yPx)]?.node ?? null);
}

function bandsStamp(): number | undefined {
  const model = traceModel();
  return model === null ? undefined : largePart(model)?.stamp();
}

function baseStamp(): string {
  const { fromUs, toUs } = currentView();
  const { headUs, cursorUs } = runClock();
  const { node, hoverNode: hovered, event } = selectionStore.getState();
  const { scrollPx } = cameraStore.getState();
  // Avoid unnecessary redraws by limiting what goes into the redraw key. The latest simulated time
  // matters only while it is in view. The cursor's time is rounded, because it affects only the
  // roles shown beside the node names.
  const head = Math.min(headUs, toUs);
  const roles = Math.floor(cursorUs / 100_000);
  const content = `${bandsStamp()}/${traceStamp()}/${runService()?.version}`;
  return `${content}/${fromUs}/${toUs}/${head}/${roles}/${node}/${hovered}/${event}/${scrollPx}`;
}

function overlayStamp(): string {
  const { fromUs, toUs } = currentView();
  const { cursorUs, headUs } = runClock();
  const { hoverAtUs } = cursorStore.getState();
  const { event, node } = selectionStore.getState();
  const { scrollPx } = cameraStore.getState();
  return `${fromUs}/${toUs}/${cursorUs}/${headUs}/${hoverAtUs}/${event}/${scrollPx}/${node}/${bandsStamp()}`;
}

function drawOverlay(surface: Surface, t: T): void {
  const model = traceModel();
  if (model === null) return;
  const { context: c, width, height } = surface;
  const gutter = gutterPx(width);
  const rows = timelineRows(model, height);
  const { cursorUs, headUs } = runClock();
  c.save();
  c.translate(gutter, 0);
  c.beginPath();
  c.rect(0, 0, width - gutter, height);
  c.clip();
  const [plot, view] = [{ ...surface, width: width - gutter }, currentView()];
  drawCursor(plot, {
    view,
    axis: rows.axis,
    cursorUs,
    hoverUs: cursorStore.getState().hoverAtUs,
    isPast: cursorUs < headUs,
    chain: chosenChain().map(({ atUs, node }) => {
      const lane = model.laneOfNode[node];
      const row = lane === undefined ? largePart(model)?.bandOf(rows, node) : laneRow(rows, lane);
      const inFaults = rows.faults.yPx + rows.faults.heightPx - 4;
      return { atUs, y: row === undefined ? inFaults : row.yPx + row.heightPx / 2 };
    }),
  });
  // Draw a large cluster's row labels last, above the overlay that dims the time after the cursor.
  largePart(model)?.drawWords(plot, { view, rows, headUs }, cursorUs, t);
  c.restore();
}

/** Brings an event selected in another panel into view, together with its causes. */
function useRevealedEvent(): void {
  useEffect(
    () =>
      selectionStore.subscribe(({ event }, previous) => {
        if (event === null || event === previous.event) return;
        const found = traceStore.getState().list.bySeq(event);
        if (found !== undefined) revealChain(chosenChain()[0]?.atUs ?? found.atUs, found.atUs);
      }),
    [],
  );
}
