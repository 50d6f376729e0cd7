/** Makes the file of a chart. This module, and all that it needs, is fetched when the first one is asked for. */
import { csvOf, type Rows } from '../base/csv.ts';
import { pictureOf, pngFile, svgFile } from '../ui/picture/pictureOf.ts';

export async function pictureFile(
  chart: Element,
  caption: string,
  form: 'svg' | 'png',
): Promise<Blob> {
  const picture = await pictureOf(chart, caption);
  return form === 'png' ? pngFile(picture) : svgFile(picture);
}

/** Marks that keep names from turning a sentence round on screen; in a cell they would spoil comparisons. */
const ISOLATES = /[\u2066-\u2069]/g;

export function csvFile(rows: Rows): Blob {
  return new Blob([csvOf(rows).replaceAll(ISOLATES, '')], { type: 'text/csv' });
}
