import { Redo2, Undo2 } from 'lucide-react';
import styles from './UndoControls.module.css';
import { ONE_SERVER_SETUP } from '../../../../model/formats/setup/sentinelSetup.ts';
import { useT } from '../language/useT.ts';
import { openNewRun } from '../../../store/chosenServer.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { historyKeyOf } from '../../../store/run.ts';
import { undoStore } from '../../../store/undo/undo.ts';
import { Button } from '../../../ui/Button.tsx';
import { DropItem } from '../../../ui/DropMenu.tsx';
import { lastAction, undoCommands, type UndoCommand } from './undoCommands.ts';
import type { Workspace } from '../../../store/session/session.ts';
import {
  useRun,
  useScopedStore,
  useSession,
  useWorkspace,
} from '../../../store/session/context.ts';

function useUndoCommands(): ReturnType<typeof undoCommands> {
  const session = useSession();
  const workspace = useWorkspace();
  useRun(historyKeyOf);
  useRun(() => lastAction(session)?.index);
  useLesson(isLessonOpen);
  useScopedStore(undoStore);
  return undoCommands(workspace, useT());
}

/** Undo and Redo. They appear once the user has acted. */
export function UndoButtons() {
  const t = useT();
  const commands = useUndoCommands();
  if (commands.length === 0) return null;
  const [undo, redo] = commands;
  if (undo.whyNot !== null && redo.whyNot !== null) return null;
  return (
    <div className={styles.buttons}>
      <Button {...propsOf(undo)} aria-keyshortcuts="Control+Z Meta+Z">
        <Undo2 size={16} aria-hidden />
        <span className={styles.word}>{t('undo.undo')}</span>
      </Button>
      {redo.whyNot === null && (
        <Button
          {...propsOf(redo)}
          className={styles.word}
          aria-keyshortcuts="Control+Shift+Z Meta+Shift+Z"
        >
          <Redo2 size={16} aria-hidden />
        </Button>
      )}
    </div>
  );
}

/** Redo and the ways to start over, for the top bar's menu. */
export function UndoItems() {
  const workspace = useWorkspace();
  const t = useT();
  const [, ...commands] = useUndoCommands();
  if (commands.length === 0) return null;
  return (
    <>
      {commands.map(({ name, keys, whyNot, run }) => (
        <DropItem key={name} keys={keys} whyNot={whyNot} leadsTo="main" onSelect={run}>
          {name}
        </DropItem>
      ))}
      <DropItem leadsTo="main" onSelect={() => openOneServer(workspace)}>
        {t('undo.oneServer')}
      </DropItem>
    </>
  );
}

function openOneServer(workspace: Workspace): void {
  void openNewRun(workspace, ONE_SERVER_SETUP);
}

function propsOf({ name, whyNot, run }: UndoCommand) {
  return { look: 'quiet', 'aria-label': name, title: name, whyNot, onClick: run } as const;
}
