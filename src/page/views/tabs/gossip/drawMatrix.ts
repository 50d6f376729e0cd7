/** Draws the failure detection matrix: the nodes as small cards, and a cell for each pair. */
import { isObserving, readBelief } from '../../../charts/failureDetection/beliefMatrix.ts';
import { labelledPlaces } from '../../../charts/failureDetection/labelledPlaces.ts';
import { shardMark } from '../../../charts/shardMark.ts';
import type { T } from '../../shared/language/useT.ts';
import { Belief, NodeField, NodeRole } from '../../../../model/protocol/Frame.ts';
import { SMALL_TEXT_PX } from '../../../ui/textScale.ts';
import { withAlpha } from '../../../ui/withAlpha.ts';
import type { BeliefTable } from './beliefTable.ts';
import { drawBeliefSign, drawDashes, RADIUS_PX, type SignBox } from './drawBeliefSign.ts';
import { matrixSpace, type MatrixSpace } from './matrixSpace.ts';
import { beliefWord } from './useBeliefWords.ts';
import type { RunSession } from '../../../store/session/session.ts';
import type { Surface } from '../../../ui/Surface.ts';

const LABEL_PADDING_PX = 8;
/** The index of the row and of the column that hold the names. */
const NAMES = -1;

export interface MatrixFacts {
  readonly table: BeliefTable;
  readonly t: T;
  readonly labelOf: (place: number) => string;
  /** The selected node. */
  readonly selected: number | null;
  readonly focused: { readonly row: number; readonly column: number } | null;
}

export function drawMatrix(session: RunSession, surface: Surface, facts: MatrixFacts): void {
  const { table, selected, focused } = facts;
  const space = matrixSpace(surface.width, table.order.length);
  drawColumnNames(session, surface, facts, space);
  for (const [row, node] of table.order.entries()) {
    drawName(session, surface, facts, row, cellBox(space, row, NAMES));
    drawRow(surface, facts, space, row);
    if (node === selected) drawOutline(surface, cellBox(space, row, NAMES));
  }
  if (focused !== null) drawOutline(surface, cellBox(space, focused.row, focused.column));
}

function cellBox(
  { left, top, columnPx, rowPx }: MatrixSpace,
  row: number,
  column: number,
): SignBox {
  const gap = Math.min(columnPx, rowPx) < 22 ? 1 : 2;
  return [
    gap + (column === NAMES ? 0 : left + column * columnPx),
    gap + (row === NAMES ? 0 : top + row * rowPx),
    (column === NAMES ? left : columnPx) - 2 * gap,
    (row === NAMES ? top : rowPx) - 2 * gap,
  ];
}

function drawRow(
  surface: Surface,
  { table, t }: MatrixFacts,
  space: MatrixSpace,
  row: number,
): void {
  const { context: c, palette } = surface;
  const observer = table.order[row] ?? 0;
  if (!isObserving(table.nodes, observer)) {
    const [x, y, , height] = cellBox(space, row, 0);
    c.font = `${SMALL_TEXT_PX}px ${palette.sans}`;
    c.fillStyle = palette.colour['ink-3'];
    c.textAlign = 'left';
    return c.fillText(t('gossip.gone'), x + LABEL_PADDING_PX, y + height / 2);
  }
  for (const [column, subject] of table.order.entries()) {
    if (subject === observer) continue;
    const { belief, isLinked } = readBelief(table.beliefs, table.nodeCount, observer, subject);
    const box = cellBox(space, row, column);
    drawBeliefSign(surface, belief, box, beliefWord(belief, t));
    if (!isLinked && belief !== Belief.unknown) drawDashes(surface, box);
  }
}

/**
 * Returns a label's priority. Selected and flagged nodes come first, then initial masters such as
 * A, then replicas such as A/1.
 */
function rankLabel({ table, selected, labelOf }: MatrixFacts, node: number, at: number): number {
  const isDisputed = table.disputes.some(({ subject }) => subject === node);
  if (node === selected || isDisputed || table.failed.includes(node)) return 0;
  return labelOf(at).includes('/') ? Infinity : 1;
}

/** If the columns are narrower than the names, only some columns are named. */
function drawColumnNames(
  session: RunSession,
  surface: Surface,
  facts: MatrixFacts,
  space: MatrixSpace,
): void {
  const { context: c, palette } = surface;
  const ranks = facts.table.order.map((node, at) => rankLabel(facts, node, at));
  c.font = `600 ${SMALL_TEXT_PX}px ${palette.sans}`;
  const widths = ranks.map((_, at) => c.measureText(facts.labelOf(at)).width + LABEL_PADDING_PX);
  for (const at of labelledPlaces(ranks, Math.ceil(Math.max(...widths) / space.columnPx))) {
    const [x, y, cellPx, height] = cellBox(space, NAMES, at);
    const width = Math.max(cellPx, (widths[at] ?? 0) - 2);
    const left = Math.min(x + (cellPx - width) / 2, surface.width - width);
    drawName(session, surface, facts, at, [left, y, width, height]);
  }
}

/** As on the cards, a master is filled, a replica is tinted, and a stopped node is dashed. */
function drawName(
  session: RunSession,
  surface: Surface,
  { table, labelOf }: MatrixFacts,
  at: number,
  box: SignBox,
): void {
  const { context: c, palette } = surface;
  const [x, y, width, height] = box;
  const node = table.order[at] ?? 0;
  const shard = session.state.summary?.nodes[node]?.originalShard ?? 0;
  const hue = palette.shard[shardMark(shard).hue] ?? palette.colour['ink-2'];
  const isRunning = isObserving(table.nodes, node);
  const isMaster = table.nodes[node * NodeField.size + NodeField.role] === NodeRole.master;
  if (isRunning) {
    c.fillStyle = isMaster ? hue : withAlpha(hue, 0.18);
    c.beginPath();
    c.roundRect(...box, RADIUS_PX);
    c.fill();
  } else drawDashes(surface, box);
  c.fillStyle = palette.colour[isRunning && isMaster ? 'on-shard' : 'ink'];
  c.font = `600 ${SMALL_TEXT_PX}px ${palette.sans}`;
  c.textAlign = 'center';
  c.textBaseline = 'middle';
  c.fillText(labelOf(at), x + width / 2, y + height / 2 + 0.5, width);
}

function drawOutline({ context: c, palette }: Surface, [x, y, width, height]: SignBox): void {
  c.strokeStyle = palette.colour.selected;
  c.lineWidth = 2;
  c.beginPath();
  c.roundRect(x - 1, y - 1, width + 2, height + 2, RADIUS_PX);
  c.stroke();
}
