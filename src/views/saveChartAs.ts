/** Hands a chart of the page to the browser's downloads: as a picture, or as the rows behind it. */
import type { Rows } from '../base/csv.ts';
import { formatClock } from '../charts/time/formatTime.ts';
import { download } from '../files/download.ts';
import type { T } from '../i18n/useT.ts';
import { notify } from '../store/notices.ts';
import { runStore } from '../store/run.ts';

export type ChartForm = 'svg' | 'png' | 'csv';

export interface SavedChart {
  /** Part of the file's name: `timeline`. */
  readonly name: string;
  /** What it shows, in the page's language. */
  readonly title: string;
  /** All of it that shows is in the picture, but for controls and what has `data-no-picture`. */
  readonly chart: { readonly current: Element | null };
  /** The first row names the columns: in English, with their units, the same in every language. */
  readonly rows?: () => Rows;
  /** The line below the picture. Left out: it is a chart of the open run, whose seed and moment are told. */
  readonly caption?: string;
}

export async function saveChartAs(saved: SavedChart, form: ChartForm, t: T): Promise<void> {
  const { name, title, chart, rows, caption } = saved;
  try {
    const { csvFile, pictureFile } = await import('./chartFile.ts');
    if (chart.current === null) return;
    const { setup, transport } = runStore.getState();
    const seed = setup?.seed ?? 0;
    const told = caption ?? t('picture.ofRun', { title, seed, at: formatClock(transport.nowUs) });
    const file =
      form === 'csv' ? csvFile(rows?.() ?? []) : await pictureFile(chart.current, told, form);
    download(file, `slotscope-${name}${caption === undefined ? `-${seed}` : ''}.${form}`);
  } catch (reason) {
    const why = reason instanceof Error ? reason.message : String(reason);
    notify('chartNotSaved', 'bad', {}, t('picture.failed', { title, why }));
  }
}
