import type { T } from '../i18n/useT.ts';
import { openDialog } from '../store/layout.ts';
import type { CommandRow } from '../ui/CommandBox.tsx';
import { PaletteDialog } from '../views/help/PaletteDialog.tsx';
import { saveStageCommands } from './saveStageCommands.ts';
import { commands } from './commands.ts';

export function Palette() {
  return <PaletteDialog commands={allCommands} />;
}

function allCommands(t: T): readonly CommandRow[] {
  const accuracy = { name: t('accuracy.title'), run: () => openDialog('accuracy') };
  return [...commands(t), ...saveStageCommands(t), accuracy];
}
