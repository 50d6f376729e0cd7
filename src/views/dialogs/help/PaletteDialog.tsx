import { useMemo } from 'react';
import { useT, type T } from '../../../i18n/useT.ts';
import { openDialog, useLayout } from '../../../store/layout.ts';
import { CommandBox, type CommandRow } from '../../../ui/CommandBox.tsx';
import { useDocuments } from '../../shared/labels/useDocuments.ts';

/** The command palette. Its list of commands is built when it opens. */
export function PaletteDialog({
  commands,
}: {
  readonly commands: (t: T) => readonly CommandRow[];
}) {
  const t = useT();
  const isOpen = useLayout((layout) => layout.dialog === 'palette');
  const rows = useMemo(() => (isOpen ? commands(t) : []), [isOpen, commands, t]);
  const documents = useDocuments().map(({ name, href }) => ({
    name,
    run: () => void window.open(href, '_blank', 'noopener'),
  }));
  return (
    <CommandBox
      open={isOpen}
      onClose={() => openDialog(null)}
      label={t('help.paletteTitle')}
      placeholder={t('help.paletteInput')}
      emptyText={t('help.paletteEmpty')}
      moreText={(count) => t('many.typeOn', { count })}
      rows={[...rows, ...documents]}
    />
  );
}
