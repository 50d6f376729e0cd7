import { LayoutGrid } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { openDialog, useLayout } from '../../store/layout.ts';
import { useRun } from '../../store/run.ts';
import { Button } from '../../ui/Button.tsx';
import { sayScenario } from '../sayScenario.ts';
import styles from './TopBar.module.css';

/** Opens the sheet of lessons and runs; beside it stands the name of the run that is open. */
export function StartButton() {
  const t = useT();
  const current = useRun((run) => run.setup?.scenario ?? '');
  const isLive = useRun((run) => run.isLive);
  const isOpen = useLayout((layout) => layout.dialog === 'start');
  if (isLive)
    return (
      <Button look="quiet" whyNot={t('live.noOpen')}>
        {t('live.name')}
      </Button>
    );
  return (
    <>
      <Button
        className={styles.start}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        aria-keyshortcuts="G"
        title={t('topbar.start')}
        data-toggles-sheet
        onClick={() => openDialog(isOpen ? null : 'start')}
      >
        <LayoutGrid size={14} aria-hidden />
        <span>{t('topbar.start')}</span>
      </Button>
      <span className={styles.name} data-testid="run-name">
        {sayScenario(current)}
      </span>
    </>
  );
}
