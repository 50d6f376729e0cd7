/**
 * Draws labels inside the timeline's bars if they are wide enough: why a node is down, the length
 * of an election delay, and how many nodes set each failure flag.
 */
import { laneRow, type TimelineRows } from '../../charts/timeline/layoutRows.ts';
import { ShapeKind } from '../../charts/timeline/ShapeList.ts';
import type { ShapeList } from '../../charts/timeline/ShapeList.ts';
import { isRemovedRole } from '../../charts/timeline/TimelineModel.ts';
import { ProcessState } from '../../protocol/Frame.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';

export interface LaneWords {
  /**
   * Describes how a node's process ended, given the sequence number of the trace event that ended
   * it.
   */
  readonly deathBy: (seq: number) => string;
  readonly paused: string;
  readonly powerCut: string;
  readonly removed: string;
  /**
   * The number of other nodes that can flag a node as failing, which is the number of Redis servers
   * (excluding Sentinels) minus one.
   */
  readonly others: number;
  readonly sentinels: number;
  readonly leads: string;
  /**
   * Formats the random election delay that was chosen in the trace event with this sequence number.
   * The delay phase on the timeline is slightly longer, because the replica also waits for cron
   * ticks.
   */
  readonly timerOf: (seq: number) => string;
}

/** Minimum height of a timeline bar for a 10 px label, not counting ascenders. */
const BAND_MIN_PX = 9;
const PAD_PX = 5;
const LABEL_BOX_PX = 12;
const WORD_MIN_PX = 28;

export function drawLaneWords(
  surface: Surface,
  shapes: ShapeList,
  words: LaneWords,
  rows: TimelineRows,
): void {
  const { context: c, palette } = surface;
  c.textBaseline = 'middle';
  c.textAlign = 'left';
  // PFAIL and FAIL labels take priority over labels for the process state. If the two would
  // overlap, the process state is shown only by its symbol.
  const taken: Taken[] = [];
  for (const at of wideShapes(shapes)) {
    const text = beliefWord(shapes, at, words);
    const isFail = [ShapeKind.fail, ShapeKind.odown].some((kind) => shapes.kinds[at] === kind);
    const colour = isFail ? palette.colour.failed : palette.colour.suspect;
    if (text !== '') drawBelow(surface, shapes, at, { text, colour, taken, rows });
  }
  for (const at of wideShapes(shapes)) {
    const kind = shapes.kinds[at];
    if (kind === ShapeKind.process) {
      const word = { text: stateOf(shapes, at, words), indentPx: 16, labelTextColour: '', taken };
      drawInside(surface, shapes, at, word);
    }
    if (kind === ShapeKind.role && isRemovedRole(shapes.values[at])) {
      const word = { text: words.removed, indentPx: PAD_PX, labelTextColour: '', taken };
      drawInside(surface, shapes, at, word);
    }
    if (kind === ShapeKind.leads || kind === ShapeKind.tilt) {
      const text = kind === ShapeKind.tilt ? 'TILT' : words.leads;
      const word = { text, indentPx: PAD_PX, labelTextColour: palette.colour.ink, taken };
      drawInside(surface, shapes, at, word);
    }
    if (kind === ShapeKind.electionDelay) {
      const text = words.timerOf(shapes.refs[at] ?? -1);
      const word = { text, indentPx: PAD_PX, labelTextColour: palette.colour.ink, taken };
      drawInside(surface, shapes, at, word);
    }
  }
}

/** An area that a label already occupies. */
interface Taken {
  readonly row: number;
  readonly x0: number;
  readonly x1: number;
}

/**
 * Yields the indices of the shapes that are wide enough for a label. In a long run, most shapes are
 * too narrow.
 */
function* wideShapes(shapes: ShapeList): Generator<number> {
  for (let at = 0; at < shapes.count; at++) {
    const wide = (shapes.boxes[at * 4 + 2] ?? 0) - (shapes.boxes[at * 4] ?? 0);
    if (wide >= WORD_MIN_PX) yield at;
  }
}

function beliefWord(shapes: ShapeList, at: number, { others, sentinels }: LaneWords): string {
  const kind = shapes.kinds[at];
  const count = shapes.values[at] ?? 0;
  if (kind === ShapeKind.fail) return `FAIL ${count}/${others}`;
  if (kind === ShapeKind.odown) return `ODOWN ${count}/${sentinels}`;
  if (kind === ShapeKind.sdown && count * 2 >= sentinels) return `SDOWN ${count}/${sentinels}`;
  // Show the PFAIL label only if at least half of the other nodes have set the flag. Otherwise a
  // few partitioned nodes, which mark all other nodes PFAIL, would put a label on every row.
  return kind === ShapeKind.pfail && count * 2 >= others ? `PFAIL ${count}/${others}` : '';
}

function isTaken(taken: readonly Taken[], row: number, x0: number, x1: number): boolean {
  return taken.some((one) => one.row === row && one.x0 < x1 && one.x1 > x0);
}

interface InsideWord {
  readonly text: string;
  readonly indentPx: number;
  /**
   * The colour of the text on the label's solid background, or an empty string if the bar is hollow
   * and the label needs no background.
   */
  readonly labelTextColour: string;
  readonly taken: readonly Taken[];
}

/**
 * Draws a label inside a timeline bar if it fits. If the bar is filled, the label gets a solid
 * background.
 */
function drawInside(
  surface: Surface,
  shapes: ShapeList,
  at: number,
  { text, indentPx, labelTextColour, taken }: InsideWord,
): void {
  const { context: c, palette, width } = surface;
  const [x0, y0, x1, y1] = boxOf(shapes, at);
  if (text === '' || y1 - y0 < BAND_MIN_PX) return;
  c.font = `10px ${palette.sans}`;
  const x = Math.max(0, x0) + indentPx;
  const size = c.measureText(text).width;
  if (x + size + PAD_PX > Math.min(width, x1)) return;
  if (isTaken(taken, shapes.rows[at] ?? -1, x, x + size)) return;
  const y = (y0 + y1) / 2 + 0.5;
  if (labelTextColour !== '') {
    c.fillStyle = palette.colour.paper;
    c.fillRect(x - 2, y - 5, size + 4, 9);
  }
  c.fillStyle = labelTextColour === '' ? palette.colour['ink-2'] : labelTextColour;
  c.fillText(text, x, y);
}

interface BeliefWord {
  readonly text: string;
  readonly colour: string;
  readonly taken: Taken[];
  readonly rows: TimelineRows;
}

/**
 * Draws a PFAIL or FAIL label with its count. It is placed below the strip of the node's row that
 * shows failure flags, on top of the bar that shows the node's own state.
 */
function drawBelow(
  surface: Surface,
  shapes: ShapeList,
  at: number,
  { text, colour, taken, rows }: BeliefWord,
): void {
  const { context: c, palette, width } = surface;
  const [x0, y0, x1, y1] = boxOf(shapes, at);
  // The strip that shows failure flags takes about two fifths of the node row's height, and the
  // text must fit in the rest.
  if ((y1 - y0) * 1.6 < BAND_MIN_PX - 1) return;
  c.font = `600 10px ${palette.sans}`;
  const size = c.measureText(text).width;
  const x = Math.max(0, x0) + 2;
  if (x + size + PAD_PX > Math.min(width, x1)) return;
  const lane = laneRow(rows, shapes.rows[at] ?? 0);
  const bottom = lane.yPx + lane.heightPx;
  // In a short row, the label's background covers the edges of the bar, so that no line crosses the
  // text.
  const top = Math.min(Math.round((y1 + bottom - LABEL_BOX_PX) / 2), bottom - LABEL_BOX_PX);
  taken.push({ row: shapes.rows[at] ?? -1, x0: x - 2, x1: x + size + 2 });
  c.fillStyle = palette.colour.paper;
  c.fillRect(x - 2, top, size + 4, LABEL_BOX_PX);
  c.fillStyle = colour;
  c.fillText(text, x, top + LABEL_BOX_PX / 2 + 0.5);
}

function boxOf(shapes: ShapeList, at: number): readonly [number, number, number, number] {
  const { boxes } = shapes;
  const b = at * 4;
  return [boxes[b] ?? 0, boxes[b + 1] ?? 0, boxes[b + 2] ?? 0, boxes[b + 3] ?? 0];
}

function stateOf(shapes: ShapeList, at: number, words: LaneWords): string {
  switch (shapes.values[at]) {
    case ProcessState.killed:
      return words.deathBy(shapes.refs[at] ?? -1);
    case ProcessState.paused:
      return words.paused;
    case ProcessState.powerCut:
      return words.powerCut;
    default:
      return '';
  }
}
