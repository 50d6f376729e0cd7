import { X } from 'lucide-react';
import { useEffect } from 'react';
import { escapeHidden } from '../../../model/base/bidiIsolate.ts';
import { useT } from '../shared/language/useT.ts';
import { INPUT_ID } from '../../store/terminal/inputFocus.ts';
import { closeTerminal, pressKey } from '../../store/terminal/terminalActions.ts';
import { findView, useTerminals } from '../../store/terminal/terminals.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { FileEditor } from './files/FileEditor.tsx';
import { Log } from './log/Log.tsx';
import { ManualStep } from './ManualStep.tsx';
import { ShellInput } from './ShellInput.tsx';
import styles from './Terminal.module.css';
import { Terminal } from './Terminal.tsx';
import { useMachineName } from './machines/useMachineName.ts';
import { layoutOf, useLesson } from '../../store/lesson/lesson.ts';
import { useRun, useSession } from '../../store/session/context.ts';

interface ShellViewProps {
  readonly terminal: number;
  readonly hasTitle: boolean;
}

/** A terminal in the simulated shell. */
export function ShellView({ terminal, hasTitle }: ShellViewProps) {
  const session = useSession();
  const t = useT();
  const command = useTerminals(() => findView(session, terminal)?.command ?? '');
  const editing = useTerminals(() => findView(session, terminal)?.editing ?? null);
  const isUnused = useTerminals(() => findView(session, terminal) === undefined);
  const machine = useTerminals(() => findView(session, terminal)?.machine ?? 0);
  const machineName = useMachineName(machine);
  const isLab = useRun(({ setup }) => setup?.lab);
  const isExercise = useLesson(layoutOf) === 'workbench';
  useEffect(() => restoreLostFocus, [editing]);
  // This query makes the worker load the shell before the first line is typed.
  useEffect(() => void session.ask('terminal.files', { machine: 0 }), [session]);
  const head = hasTitle && (
    <>
      <span className={styles.command}>
        {terminal}
        {machineName !== '' && ` · ${machineName}`}
        {command !== '' && ` · ${escapeHidden(command.slice(0, 200))}`}
      </span>
      <IconButton
        label={t(terminal === 1 ? 'workbench.resetTerminal' : 'workbench.closeTerminal')}
        icon={<X size={14} />}
        onClick={() => void closeTerminal(session, terminal)}
      />
    </>
  );
  const editor = editing !== null && (
    <FileEditor
      key={editing}
      file={{ machine, path: editing }}
      onClose={() => void pressKey(session, terminal, 'closeEditor')}
    />
  );
  return (
    <Terminal {...{ terminal, head, editor }}>
      <Log terminal={terminal} label={t('workbench.log')}>
        {isUnused && !isExercise && (
          <p>{t(isLab ? 'workbench.welcomeLab' : 'workbench.welcomeClients')}</p>
        )}
      </Log>
      <ManualStep terminal={terminal} />
      <ShellInput terminal={terminal} />
    </Terminal>
  );
}

/** Once an editor or a terminal has closed, further letters would be the page's shortcuts. */
function restoreLostFocus(): void {
  if (document.activeElement === document.body) document.getElementById(INPUT_ID)?.focus();
}
