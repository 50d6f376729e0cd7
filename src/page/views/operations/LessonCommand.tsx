import { useState } from 'react';
import { useT } from '../shared/language/useT.ts';
import { Button } from '../../ui/Button.tsx';
import { CommandsDialog } from './CommandsDialog.tsx';
import styles from './Operations.module.css';
import { abbreviateCommand, findDefiningCommand } from './operationText.ts';
import { useRun } from '../../store/session/context.ts';

/** The line below a lesson's picture with the command of the latest operation. */
export function LessonCommand() {
  const t = useT();
  const [isOpen, setOpen] = useState(false);
  const summary = useRun((run) => run.summary);
  const view = summary?.operations?.findLast(({ steps }) => steps.length > 0);
  if (view === undefined) return null;
  return (
    <section className={styles.bar} aria-label={t('operations.label')} data-lesson>
      <code>{abbreviateCommand(findDefiningCommand(view))}</code>
      <Button look="quiet" onClick={() => setOpen(true)}>
        {t('operations.allCommands')}
      </Button>
      {isOpen && <CommandsDialog summary={summary} onClose={() => setOpen(false)} />}
    </section>
  );
}
