/**
 * Draws the text of the summary rows (bands) in a large cluster's timeline: names and counts in the
 * label column on the left, and any problems beside the cursor.
 */
import { timeToPx } from '../../charts/time/TimeView.ts';
import type { Row, TimelineRows } from '../../charts/timeline/layoutRows.ts';
import type { TimelineSpace } from '../../charts/timeline/layoutTimeline.ts';
import type { Surface } from '../../ui/LiveCanvas.tsx';
import { withAlpha } from '../../ui/withAlpha.ts';
import { bandCount, bandName, bandAnomalies, stuckWords, type BandMoment } from './bandWords.ts';

export type WordSpace = Pick<TimelineSpace, 'view' | 'rows' | 'headUs'>;

/**
 * Minimum width of the label column (gutter) for showing shard counts. A narrower column has space
 * only for the site's name.
 */
const COUNTS_MIN_PX = 80;
const PAD_PX = 6;
const LABEL_BOX_PX = 12;

export function bandsOf({ cluster }: TimelineRows): readonly Row[] {
  return cluster === undefined ? [] : [...cluster.sites, cluster.masterless];
}

export function drawBandNames(
  { context: c, palette }: Surface,
  moment: BandMoment,
  rows: TimelineRows,
  gutterPx: number,
): void {
  c.font = `11px ${palette.sans}`;
  c.textBaseline = 'middle';
  for (const [band, { yPx, heightPx }] of bandsOf(rows).entries()) {
    const y = yPx + Math.max(heightPx / 2, heightPx - 8) + 0.5;
    const count = gutterPx < COUNTS_MIN_PX ? '' : String(bandCount(moment, band));
    const roomPx = gutterPx - c.measureText(count).width - PAD_PX * 2 - (count === '' ? 0 : 4);
    c.textAlign = 'right';
    c.fillStyle = palette.colour['ink-2'];
    c.fillText(count, gutterPx - PAD_PX, y);
    c.textAlign = 'left';
    c.fillStyle = palette.colour.ink;
    c.fillText(bandName(moment, band), PAD_PX + 2, y, roomPx);
  }
}

export function drawBandWords(plot: Surface, moment: BandMoment, space: WordSpace): void {
  const { context: c, palette, width } = plot;
  const { view, rows } = space;
  // If the cursor is out of view, describe the nearest visible time.
  const atUs = Math.min(view.toUs, space.headUs, Math.max(view.fromUs, moment.atUs));
  const shown = { ...moment, atUs };
  const cursorPx = timeToPx(view, atUs, width);
  c.textBaseline = 'middle';
  c.textAlign = 'left';
  for (const [band, row] of bandsOf(rows).entries()) {
    const anomalies = bandAnomalies(shown, band).join(', ');
    const stuck = row === rows.cluster?.masterless ? stuckWords(shown) : '';
    const words = [
      { text: stuck, font: `600 11px ${palette.sans}`, ink: palette.colour.failed },
      { text: anomalies, font: `11px ${palette.sans}`, ink: palette.colour.ink },
    ].filter(({ text }) => text !== '');
    drawBeside(plot, words, cursorPx, row);
  }
}

interface Word {
  readonly text: string;
  readonly font: string;
  readonly ink: string;
}

/**
 * Draws text on a solid background to the right of the cursor, where it hides the least, or to the
 * left if there is no space.
 */
function drawBeside(plot: Surface, words: readonly Word[], cursorPx: number, row: Row): void {
  const { context: c, palette } = plot;
  const widths = words.map(({ text, font }) => {
    c.font = font;
    return c.measureText(text).width + PAD_PX;
  });
  const allPx = widths.reduce((sum, one) => sum + one, 0);
  const hasRoom = cursorPx + allPx + PAD_PX <= plot.width;
  let x = hasRoom ? cursorPx + PAD_PX : Math.max(0, cursorPx - allPx - PAD_PX);
  const y = row.yPx + Math.max(row.heightPx / 2, row.heightPx - 9);
  c.fillStyle = withAlpha(palette.colour.paper, 0.92);
  c.fillRect(x, y - LABEL_BOX_PX / 2, allPx, LABEL_BOX_PX);
  for (const [at, { text, font, ink }] of words.entries()) {
    c.font = font;
    c.fillStyle = ink;
    c.fillText(text, x + PAD_PX / 2, y + 0.5);
    x += widths[at] ?? 0;
  }
}
