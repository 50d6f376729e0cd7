import type { T } from '../i18n/useT.ts';
import type { CommandRow } from '../ui/CommandBox.tsx';
import { saveChartAs } from '../views/chart/saveChartAs.ts';

/**
 * Command palette entries that export the topology diagram as an image. The diagram has no toolbar
 * that could hold an export button.
 */
export function saveStageCommands(t: T): CommandRow[] {
  const chart = { current: document.getElementById('stage') };
  return (['svg', 'png'] as const).map((form) => ({
    name: t('picture.saveStage', { form: form.toUpperCase() }),
    whyNot: (chart.current?.clientWidth ?? 0) === 0 ? t('picture.noStage') : null,
    run: () => void saveChartAs({ name: 'stage', title: t('stage.title'), chart }, form, t),
  }));
}
