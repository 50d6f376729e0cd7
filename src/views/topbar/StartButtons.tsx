import { useT } from '../../i18n/useT.ts';
import { openDialog, openStart, useLayout, type StartPart } from '../../store/layout.ts';
import { useRun } from '../../store/run.ts';
import { Button } from '../../ui/Button.tsx';

/** The buttons that open the pages Scenarios and Learn. */
export function StartButtons() {
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  const shown = useLayout(({ dialog, startPart }) => (dialog === 'start' ? startPart : null));
  const toggles = (part: StartPart) => ({
    'aria-haspopup': 'dialog' as const,
    'aria-expanded': shown === part,
    'data-toggles-sheet': true,
    onClick: () => (shown === part ? openDialog(null) : openStart(part)),
  });
  if (isLive) return null;
  return (
    <>
      <Button look="quiet" {...toggles('scenarios')}>
        {t('topbar.scenarios')}
      </Button>
      <Button look="quiet" aria-keyshortcuts="G" {...toggles('lessons')}>
        {t('topbar.lessons')}
      </Button>
    </>
  );
}
