import type { T } from '../../i18n/useT.ts';
import { openDialog } from '../../store/layout.ts';
import type { CommandRow } from '../../ui/CommandBox.tsx';
import { PaletteDialog } from '../../views/dialogs/help/PaletteDialog.tsx';
import { commands } from './commands.ts';
import { saveChartAs } from '../../views/shared/chart/saveChartAs.ts';

export function Palette() {
  return <PaletteDialog commands={allCommands} />;
}

function allCommands(t: T): readonly CommandRow[] {
  const accuracy = { name: t('accuracy.title'), run: () => openDialog('accuracy') };
  return [...commands(t), ...savePictureCommands(t), accuracy];
}

/**
 * Command palette entries that export the picture of the nodes as an image. The picture has no
 * toolbar that could hold an export button.
 */
function savePictureCommands(t: T): CommandRow[] {
  const canvas = document.getElementById('stage');
  const chart = { current: canvas?.closest<HTMLElement>('[data-form]') ?? canvas };
  return (['svg', 'png'] as const).map((form) => ({
    name: t('picture.saveStage', { form: form.toUpperCase() }),
    whyNot: (chart.current?.clientWidth ?? 0) === 0 ? t('picture.noStage') : null,
    run: () => void saveChartAs({ name: 'stage', title: t('stage.title'), chart }, form, t),
  }));
}
