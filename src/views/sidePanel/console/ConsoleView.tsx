import { Eraser } from 'lucide-react';
import type { MouseEvent } from 'react';
import { useT } from '../../../i18n/useT.ts';
import {
  clearConsole,
  setConsoleNode,
  setFollowing,
  useConsole,
} from '../../../store/console/consoleLog.ts';
import { useRun } from '../../../store/run.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { NodeSelect } from '../../shared/controls/NodeSelect.tsx';
import { ConsoleInput } from './ConsoleInput.tsx';
import { ConsoleLog } from './ConsoleLog.tsx';
import styles from './ConsoleView.module.css';

interface ConsoleViewProps {
  /** Whether it looks like a terminal: dark, with the prompt right below the last reply. */
  readonly isTerminal?: boolean;
}

/**
 * A simulated redis-cli that is connected to a chosen node. Each command is recorded as an input of
 * the run and is included in share links. A command entered after a rewind starts an alternative
 * history (a branch).
 */
export function ConsoleView({ isTerminal = false }: ConsoleViewProps) {
  const t = useT();
  const node = useConsole((log) => log.node);
  const isFollowing = useConsole((log) => log.isFollowing);
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  return (
    <section className={styles.console} aria-label={t('app.console')}>
      <header className={styles.head}>
        <span className={styles.title}>redis-cli</span>
        <NodeSelect
          className={styles.endpoint}
          label={t('console.endpoint')}
          cards={cards}
          node={node}
          hasAddress
          onChoose={setConsoleNode}
        />
        <label className={styles.follow} title={t('console.follow')}>
          <input
            type="checkbox"
            aria-label={t('console.follow')}
            checked={isFollowing}
            onChange={(event) => setFollowing(event.target.checked)}
          />
          <code>-c</code>
        </label>
        <IconButton label={t('console.clear')} icon={<Eraser size={16} />} onClick={clearConsole} />
      </header>
      <div
        role="presentation"
        className={styles.screen}
        data-terminal={isTerminal || undefined}
        onClick={focusInput}
      >
        <ConsoleLog />
        <ConsoleInput showsChoices={isTerminal} />
      </div>
    </section>
  );
}

/** A click on the screen puts the cursor on the input line, unless it has selected text to copy. */
function focusInput({ currentTarget }: MouseEvent): void {
  if (getSelection()?.isCollapsed !== false) currentTarget.querySelector('input')?.focus();
}
