/** Draws the fixed labels of the node rows and client rows, and highlights the selected node. */
import { laneRow, visibleLanes } from '../../charts/timeline/layoutRows.ts';
import type { TimelineRows } from '../../charts/timeline/layoutRows.ts';
import { processAt, readRole } from '../../charts/timeline/TimelineModel.ts';
import type { TimelineModel } from '../../charts/timeline/TimelineModel.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { patternFill } from '../../ui/patternFill.ts';
import { withAlpha } from '../../ui/withAlpha.ts';
import { markOf } from '../large/markOf.ts';
import { drawCross, drawPauseBars } from './drawGlyphs.ts';

/**
 * Minimum width of the label column (gutter) for showing shard letters. A narrower column has space
 * only for the clients label.
 */
const LETTERS_MIN_PX = 80;

/** Minimum height of a node's timeline row for showing the node's name. */
const NAME_MIN_PX = 10;

export interface GutterFacts {
  readonly model: TimelineModel;
  readonly rows: TimelineRows;
  readonly gutter: number;
  readonly atUs: number;
  readonly selected: number | null;
  readonly hovered: number | null;
  readonly clientsWord: string;
}

export function drawGutter(surface: Surface, facts: GutterFacts): void {
  const { context: c, palette } = surface;
  const { rows, gutter } = facts;
  c.save();
  c.beginPath();
  c.rect(0, rows.lanes.yPx, surface.width, rows.lanes.heightPx);
  c.clip();
  for (const at of visibleLanes(rows)) drawName(surface, facts, at);
  c.restore();
  drawScrollThumb(surface, facts);
  drawClientNames(surface, facts);
  c.fillStyle = palette.colour['line-2'];
  c.fillRect(gutter - 1, 0, 1, surface.height);
}

/** Draws a scroll indicator if not all node rows fit. */
function drawScrollThumb({ context: c, palette }: Surface, { rows, gutter }: GutterFacts): void {
  const { lanes, lanesTotalPx, scrollPx } = rows;
  if (lanesTotalPx <= lanes.heightPx) return;
  const scale = lanes.heightPx / lanesTotalPx;
  c.fillStyle = palette.colour['line-3'];
  c.beginPath();
  c.roundRect(gutter - 6, lanes.yPx + scrollPx * scale, 3, lanes.heightPx * scale, 1.5);
  c.fill();
}

function drawName(surface: Surface, facts: GutterFacts, at: number): void {
  const { context: c, palette } = surface;
  const lane = facts.model.lanes[at];
  if (lane === undefined) return;
  const { yPx: top, heightPx } = laneRow(facts.rows, at);
  const middle = top + heightPx / 2;
  const isSelected = lane.node === facts.selected;
  if (isSelected || lane.node === facts.hovered) {
    c.fillStyle = isSelected ? palette.colour['selected-soft'] : palette.colour['paper-3'];
    c.fillRect(0, top, facts.gutter - 1, heightPx);
  }
  if (isSelected) {
    c.fillStyle = palette.colour.selected;
    c.fillRect(0, top, 2, heightPx);
  }
  if (heightPx < NAME_MIN_PX) return;
  const role = lane.role.values[Math.max(0, lane.role.indexAt(facts.atUs))] ?? 0;
  const state = processAt(lane, facts.atUs);
  if (state === ProcessState.up) drawDisc(surface, role, 14, middle);
  else drawOut(surface, state, 14, middle);
  const size = Math.min(12, heightPx - 1);
  c.font = `${isSelected ? '600 ' : ''}${size}px ${palette.sans}`;
  c.textAlign = 'left';
  c.textBaseline = 'middle';
  c.fillStyle = palette.colour.ink;
  c.fillText(lane.name, 26, middle + 0.5);
}

function drawDisc({ context: c, palette }: Surface, role: number, x: number, y: number): void {
  const { shard, isMaster } = readRole(role);
  const mark = markOf(shard);
  const hue = (shard < 0 ? undefined : palette.shard[mark.hue]) ?? palette.colour['ink-2'];
  c.beginPath();
  if (shard < 0) c.roundRect(x - 4, y - 4, 8, 8, 1.5);
  else c.arc(x, y, 4.5, 0, Math.PI * 2);
  if (isMaster) {
    c.fillStyle = patternFill(c, mark.pattern, hue, withAlpha(palette.colour.paper, 0.55), 0.5);
    c.fill();
  }
  c.strokeStyle = hue;
  c.lineWidth = 1.5;
  c.stroke();
}

/**
 * A node that is not running has no role, so it is drawn as a hollow circle with the symbol of its
 * process state.
 */
function drawOut(surface: Surface, state: number, x: number, y: number): void {
  const { context: c, palette } = surface;
  c.beginPath();
  c.arc(x, y, 5.5, 0, Math.PI * 2);
  c.strokeStyle = palette.colour['ink-3'];
  c.lineWidth = 1;
  c.stroke();
  if (state === ProcessState.paused) drawPauseBars(surface, x - 3, y);
  else drawCross(surface, x, y, state === ProcessState.powerCut);
}

function drawClientNames(
  surface: Surface,
  { model, rows, gutter, clientsWord }: GutterFacts,
): void {
  const { context: c, palette } = surface;
  const { clients, stripHeightPx, isMerged } = rows;
  c.fillStyle = palette.colour['ink-3'];
  c.font = `11px ${palette.sans}`;
  c.textBaseline = 'middle';
  c.textAlign = 'left';
  c.fillText(clientsWord, 8, clients.yPx + Math.min(stripHeightPx, clients.heightPx) / 2 + 0.5);
  if (isMerged || stripHeightPx < 9 || gutter < LETTERS_MIN_PX) return;
  c.textAlign = 'right';
  model.shards.forEach((shard, at) => {
    const y = clients.yPx + (at + 0.5) * stripHeightPx + 0.5;
    c.fillText(shard.letter, gutter - 12, y);
  });
}
