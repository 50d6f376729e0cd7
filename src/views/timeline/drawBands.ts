/**
 * Paints the shapes in the timeline's rows: node states, failure flags, elections, client
 * availability and lost writes.
 */
import { SERVICE_LOOKS } from '../../charts/failover/serviceSpans.ts';
import { ShapeKind } from '../../charts/timeline/ShapeList.ts';
import type { ShapeList } from '../../charts/timeline/ShapeList.ts';
import { readRole } from '../../charts/timeline/TimelineModel.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { withAlpha } from '../../ui/withAlpha.ts';
import { bandFills } from './bandFills.ts';
import {
  drawArrival,
  drawCell,
  drawCross,
  drawNotch,
  drawPauseBars,
  drawTriangle,
} from './drawGlyphs.ts';

/** The data needed to paint the shapes. */
export interface BandFacts {
  /**
   * The number of other nodes that can flag a node as failing, which is the number of Redis servers
   * (excluding Sentinels) minus one.
   */
  readonly others: number;
  readonly sentinels: number;
  readonly shards: number;
}

/** Shapes narrower than this are drawn solid, because textures and borders would be illegible. */
const NARROW_PX = 3;

interface Box {
  readonly x: number;
  readonly y: number;
  readonly w: number;
  readonly h: number;
}

/**
 * @param part which shapes to draw; the node rows (`lanes`) are clipped to their scrolling
 *   viewport, but the client rows are not
 */
export function drawBands(
  surface: Surface,
  shapes: ShapeList,
  facts: BandFacts,
  part: 'lanes' | 'clients',
): void {
  for (let at = 0; at < shapes.count; at++) {
    if ((shapes.kinds[at] ?? 0) >= ShapeKind.service !== (part === 'clients')) continue;
    const b = at * 4;
    const x = shapes.boxes[b] ?? 0;
    const y = shapes.boxes[b + 1] ?? 0;
    const box = {
      x,
      y,
      w: (shapes.boxes[b + 2] ?? 0) - x,
      h: (shapes.boxes[b + 3] ?? 0) - y,
    };
    drawShape(surface, shapes.kinds[at] ?? -1, shapes.values[at] ?? 0, box, facts);
  }
}

function drawShape(
  surface: Surface,
  kind: number,
  value: number,
  box: Box,
  facts: BandFacts,
): void {
  const { context: c, palette } = surface;
  const { colour } = palette;
  switch (kind) {
    case ShapeKind.role:
      return drawRole(surface, value, box);
    case ShapeKind.process:
      return drawProcess(surface, value, box);
    case ShapeKind.pfail:
      return drawCount(surface, box, value / facts.others, false);
    case ShapeKind.sdown:
      return drawCount(surface, box, value / facts.sentinels, false);
    case ShapeKind.odown:
      return drawCount(surface, box, value / facts.sentinels, true);
    case ShapeKind.fail:
      return drawCount(surface, box, value / facts.others, true);
    case ShapeKind.electionDelay:
      return drawStateBox(surface, box, bandFills(surface).delay, colour.vote);
    case ShapeKind.electionVotes:
      c.fillStyle = colour.vote;
      return c.fillRect(box.x, box.y, Math.max(1.5, box.w), box.h);
    case ShapeKind.leads:
      return drawStateBox(surface, box, bandFills(surface).leads, colour.vote);
    case ShapeKind.tilt:
      return drawStateBox(surface, box, bandFills(surface).tilt, colour.suspect);
    case ShapeKind.switched:
      return drawArrival(surface, box.x + box.w / 2, box.y + box.h / 2);
    case ShapeKind.slotsArrived:
      return drawCell(surface, box.x + box.w / 2, box.y + box.h / 2);
    case ShapeKind.delayStart:
      c.fillStyle = colour.vote;
      return c.fillRect(box.x + box.w / 2 - 1, box.y - 2, 2, box.h + 3);
    case ShapeKind.voteGranted:
      return drawTriangle(surface, box.x + box.w / 2, box.y + box.h - 1, true);
    case ShapeKind.voteDenied:
      return drawTriangle(surface, box.x + box.w / 2, box.y + box.h - 1, false);
    case ShapeKind.fullSync:
      c.fillStyle = colour.repl;
      return c.fillRect(box.x, box.y, box.w, box.h);
    case ShapeKind.service:
      return drawService(surface, value, box);
    case ShapeKind.waiting:
      return drawStateBox(surface, box, colour['paper-3'], colour['ink-3']);
    case ShapeKind.failingShare:
      return drawFailing(surface, box, value / facts.shards);
    case ShapeKind.lost:
      return drawNotch(surface, box.x + box.w / 2, box.y, box.h);
    default:
  }
}

function drawRole(surface: Surface, value: number, { x, y, w, h }: Box): void {
  const { context: c } = surface;
  const { isMaster } = readRole(value);
  const fill = bandFills(surface).roleOf(value);
  c.fillStyle = fill.body;
  c.fillRect(x, y, w, h);
  if (!isMaster) outline(c, fill.edge, x, y, w, h);
}

/**
 * Draws the period in which a process is not running as a hollow bar, with a symbol for the reason:
 * a cross if it was killed, two bars if it is paused, or a broken outline after a power cut.
 */
function drawProcess(surface: Surface, state: number, { x, y, w, h }: Box): void {
  const { context: c, palette } = surface;
  const { colour } = palette;
  c.fillStyle = state === ProcessState.paused ? colour['paper-3'] : colour.paper;
  c.fillRect(x, y, w, h);
  if (state === ProcessState.powerCut && w > NARROW_PX) {
    c.strokeStyle = colour['line-3'];
    c.lineWidth = 1;
    c.setLineDash([3, 3]);
    c.strokeRect(x + 0.5, y + 0.5, w - 1, h - 1);
    c.setLineDash([]);
  } else outline(c, colour['line-3'], x, y, w, h);
  if (w < 12) return;
  if (state === ProcessState.paused) drawPauseBars(surface, x + 5, y + h / 2);
  else drawCross(surface, x + 8, y + h / 2, state === ProcessState.powerCut);
}

/**
 * Draws a bar whose height shows how many nodes have marked this node PFAIL or FAIL. The PFAIL bar
 * grows from the bottom, and the FAIL bar grows from the top with its own texture, so that the two
 * stay distinct.
 */
function drawCount(surface: Surface, { x, y, w, h }: Box, share: number, isFail: boolean): void {
  const { context: c, palette } = surface;
  const height = Math.max(2, h * Math.min(1, share));
  const width = Math.max(1.5, w);
  if (isFail) {
    c.fillStyle = w < NARROW_PX ? palette.colour.failed : bandFills(surface).fail;
    c.fillRect(x, y, width, height);
    return;
  }
  c.fillStyle = palette.colour.suspect;
  c.fillRect(x, y + h - height, width, height);
}

/** Draws a state that lasts for a period as a textured box with a coloured edge. */
function drawStateBox(
  { context: c }: Surface,
  { x, y, w, h }: Box,
  fill: CanvasPattern | string,
  edge: string,
): void {
  c.fillStyle = w < NARROW_PX ? edge : fill;
  c.fillRect(x, y, Math.max(1.5, w), h);
  if (w >= NARROW_PX) outline(c, edge, x, y, w, h);
}

function drawService(surface: Surface, value: number, box: Box): void {
  const { context: c, palette } = surface;
  const { colour } = palette;
  const { x, y, w, h } = box;
  switch (SERVICE_LOOKS[value]) {
    case 'served':
      c.fillStyle = withAlpha(colour.ok, 0.5);
      return c.fillRect(x, y + h / 2 - 1, w, 2);
    case 'starting':
      return drawStateBox(surface, box, colour.paper, colour['line-3']);
    case 'atRisk':
      return drawStateBox(surface, box, bandFills(surface).atRisk, colour.suspect);
    case 'lost':
      return drawStateBox(surface, box, bandFills(surface).lost, colour.lost);
    case 'failing':
      return drawFailing(surface, box, 1);
    default:
      c.fillStyle = bandFills(surface).unknown;
      return c.fillRect(x, y + h / 2 - 1, w, 2);
  }
}

function drawFailing(surface: Surface, { x, y, w, h }: Box, share: number): void {
  const { context: c, palette } = surface;
  const height = Math.max(3, h * Math.min(1, share));
  const width = Math.max(1.5, w);
  if (w >= NARROW_PX) c.clearRect(x, y, width, h);
  c.fillStyle = w < NARROW_PX ? palette.colour.failed : bandFills(surface).failing;
  c.fillRect(x, y + h - height, width, height);
}

/**
 * Draws an outline as four thin rectangles, which is much cheaper than stroking thousands of small
 * boxes.
 */
function outline(
  c: CanvasRenderingContext2D,
  colour: string,
  x: number,
  y: number,
  w: number,
  h: number,
): void {
  c.fillStyle = colour;
  c.fillRect(x, y, w, 1);
  c.fillRect(x, y + h - 1, w, 1);
  if (w < NARROW_PX) return;
  c.fillRect(x, y, 1, h);
  c.fillRect(x + w - 1, y, 1, h);
}
