import { BookOpen, ChevronDown } from 'lucide-react';
import { useT } from '../../i18n/useT.ts';
import { openDialog, openStart, useLayout, type StartPart } from '../../store/layout.ts';
import { useRun } from '../../store/run.ts';
import { Button } from '../../ui/Button.tsx';
import { scenarioTitle } from '../shared/labels/scenarioTitle.ts';
import styles from './TopBar.module.css';
import { ServerMenu } from './ServerMenu.tsx';

/**
 * A button with the open scenario's name that opens the scenario list, the server menu, and a
 * button for the learning path.
 */
export function StartButtons() {
  const t = useT();
  const name = scenarioTitle(useRun((run) => run.setup?.scenario ?? ''));
  const isLive = useRun((run) => run.isLive);
  const shown = useLayout(({ dialog, startPart }) => (dialog === 'start' ? startPart : null));
  const toggles = (part: StartPart) => ({
    'aria-haspopup': 'dialog' as const,
    'aria-expanded': shown === part,
    'data-toggles-sheet': true,
    onClick: () => (shown === part ? openDialog(null) : openStart(part)),
  });
  if (isLive)
    return (
      <>
        <Button look="quiet" whyNot={t('live.noOpen')}>
          {t('live.name')}
        </Button>
        <ServerMenu />
      </>
    );
  return (
    <>
      <Button
        className={styles.scenario}
        aria-label={`${t('topbar.scenarios')}: ${name}`}
        title={name}
        {...toggles('scenarios')}
      >
        <span data-testid="run-name">{name}</span>
        <ChevronDown size={14} aria-hidden />
      </Button>
      <ServerMenu />
      <Button look="quiet" aria-keyshortcuts="G" {...toggles('lessons')}>
        <BookOpen size={16} aria-hidden />
        <span className={styles.word}>{t('topbar.lessons')}</span>
      </Button>
    </>
  );
}
