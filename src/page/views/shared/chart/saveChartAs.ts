/** Downloads a chart as an image, or its data as CSV. */
import type { Rows } from '../../../../model/base/csv.ts';
import { download } from '../../../files/download.ts';
import type { T } from '../language/useT.ts';
import { notify } from '../../../store/notices.ts';
import type { Picture } from '../../../ui/picture/Picture.ts';
import { describeSimulation } from './describeSimulation.ts';
import type { RunSession } from '../../../store/session/session.ts';

export type ChartForm = 'svg' | 'png' | 'csv';

export interface SavedChart {
  /** The chart's name as used in the exported file's name, such as `timeline`. */
  readonly name: string;
  /** The chart's title in the current language. */
  readonly title: string;
  /**
   * The element to export. Everything visible is included, except controls and elements with
   * `data-no-picture`.
   */
  readonly chart: { readonly current: Element | null };
  /**
   * Returns the chart's data for CSV export. The first row is the header, which includes units and
   * is always in English.
   */
  readonly rows?: () => Rows;
  /** The image's caption. Defaults to the open run's seed and time. */
  readonly caption?: string;
  /** Draws the image with the given fonts, for a chart that is not exported as it appears. */
  readonly draw?: ((fonts: string) => Picture) | undefined;
}

export async function saveChartAs(
  session: RunSession,
  saved: SavedChart,
  form: ChartForm,
  t: T,
): Promise<void> {
  const { name, title, chart, rows, caption, draw } = saved;
  try {
    const { csvFile, chartImage, drawnImage } = await import('./chartFile.ts');
    if (chart.current === null) return;
    const seed = session.state.setup?.seed ?? 0;
    const captionText = caption ?? `${title} · ${describeSimulation(session, t)}`;
    const file =
      form === 'csv'
        ? csvFile(rows?.() ?? [])
        : await (draw ? drawnImage(draw, form) : chartImage(chart.current, captionText, form));
    download(file, `slotscope-${name}${caption === undefined ? `-${seed}` : ''}.${form}`);
  } catch (reason) {
    const why = reason instanceof Error ? reason.message : String(reason);
    notify('chartNotSaved', 'bad', {}, t('picture.failed', { title, why }));
  }
}
