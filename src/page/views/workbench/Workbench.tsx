import { X } from 'lucide-react';
import { useT } from '../shared/language/useT.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { setDockOpen, showWorkbench, useLayout, WORKBENCH_PARTS } from '../../store/layout.ts';
import { layoutOf, useLesson } from '../../store/lesson/lesson.ts';
import { offersShell } from '../../store/terminal/offersShell.ts';
import { openWorkbench } from '../../store/terminal/openWorkbench.ts';
import { listTerminals, terminalStore, useTerminals } from '../../store/terminal/terminals.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { lazyComponent, onDemandComponent } from '../../ui/lazy.tsx';
import { Segmented } from '../../ui/Segmented.tsx';
import { useIsNarrow } from '../../ui/useMedia.ts';
import { useShallow } from 'zustand/react/shallow';
import { ConsoleView } from './console/ConsoleView.tsx';
import { Files } from './files/Files.tsx';
import { ShellView } from './ShellView.tsx';
import { TerminalTabs } from './TerminalTabs.tsx';
import styles from './Workbench.module.css';
import { MachineMenu } from './machines/MachineMenu.tsx';
import { AddressQuestion } from './machines/AddressQuestion.tsx';
import { findPractice } from '../../store/findPractice.ts';
import type { RunSession } from '../../store/session/session.ts';
import { useRun, useSession } from '../../store/session/context.ts';

const Program = lazyComponent(() => import('./program/Program.tsx').then((part) => part.Program));
const ProgramBar = lazyComponent(() =>
  import('./program/ProgramBar.tsx').then((part) => part.ProgramBar),
);
const PracticeSteps = onDemandComponent(() =>
  import('./practice/PracticeSteps.tsx').then((part) => part.PracticeSteps),
);
const LabSteps = onDemandComponent(() =>
  import('./labSteps/LabSteps.tsx').then((part) => part.LabSteps),
);

/** Holds whatever the user types: the terminals, a file or an application. */
export function Workbench() {
  const session = useSession();
  const t = useT();
  const hasShell = useLesson(() => offersShell(session));
  const hasSteps = useLesson(layoutOf) === 'workbench';
  const hasParts = hasShell && !hasSteps && EMBEDDING === null;
  const part = useLayout(({ workbenchPart }) => (hasParts ? workbenchPart : 'terminal'));
  const showsFiles = useTerminals((state) => state.showsFiles);
  const isAtConsole = useTerminals((state) => state.isAtConsole);
  const practice = useRun(({ setup }) => findPractice(setup?.scenario));
  const isNarrow = useIsNarrow();
  const count = useTerminals(({ isSplit }) => (isSplit && !isNarrow ? 2 : 1));
  const open = useTerminals(useShallow(() => listTerminals(session)));
  const shown = showsFiles ? [] : open.slice(0, count).toSorted((a, b) => a - b);
  const close = !isNarrow && !hasSteps && EMBEDDING === null && (
    <IconButton label={t('workbench.close')} icon={<X size={16} />} onClick={closeWorkbench} />
  );
  if (!hasShell) return <ConsoleView extra={close} />;
  return (
    <div className={styles.workbench} data-testid="workbench">
      {practice && <PracticeSteps name={practice} />}
      {hasSteps && <LabSteps />}
      <div className={styles.bar}>
        {hasParts && (
          <Segmented
            label={t('app.workbench')}
            options={WORKBENCH_PARTS}
            value={part}
            nameOf={(one) => t(one === 'terminal' ? 'app.terminal' : 'program.title')}
            onChange={(one) =>
              one === 'terminal' ? openWorkbench(session) : showWorkbench(session, one)
            }
          />
        )}
        <div className={styles.middle}>
          {part === 'terminal' ? <TerminalTabs {...{ open, shown }} /> : <ProgramBar />}
        </div>
        {part === 'terminal' && <MachineMenu />}
        {part === 'terminal' && (
          <Button
            look="quiet"
            aria-pressed={showsFiles}
            onClick={showsFiles ? () => openWorkbench(session) : () => showFiles(session)}
          >
            {t('files.title')}
          </Button>
        )}
        {close}
      </div>
      {part === 'application' ? (
        <Program />
      ) : showsFiles ? (
        <Files />
      ) : (
        shown.map((terminal) =>
          terminal === 1 && isAtConsole ? (
            <ConsoleView key={terminal} />
          ) : (
            <ShellView key={terminal} terminal={terminal} hasTitle={open.length > 1} />
          ),
        )
      )}
      <AddressQuestion />
    </div>
  );
}

function showFiles(session: RunSession): void {
  terminalStore.set(session, { showsFiles: true });
}

function closeWorkbench(): void {
  document.getElementById('main')?.focus();
  setDockOpen('console', false);
}
