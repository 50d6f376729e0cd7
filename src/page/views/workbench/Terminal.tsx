import type { MouseEvent, ReactNode } from 'react';
import { useT } from '../shared/language/useT.ts';
import { activateTerminal } from '../../store/terminal/terminals.ts';
import { useSession } from '../../store/session/context.ts';
import styles from './Terminal.module.css';

interface TerminalProps {
  readonly terminal: number;
  readonly head: ReactNode;
  /** The editor that takes the place of the screen, if one is open. */
  readonly editor?: ReactNode;
  readonly children: ReactNode;
}

/** The frame of a terminal, around its log and its text box. */
export function Terminal({ terminal, head, editor, children }: TerminalProps) {
  const session = useSession();
  const t = useT();
  return (
    <section
      className={styles.terminal}
      aria-label={t('workbench.terminal', { number: terminal })}
      data-terminal
      onFocusCapture={() => activateTerminal(session, terminal)}
    >
      {editor || (head && <div className={styles.head}>{head}</div>)}
      <div
        role="presentation"
        className={styles.screen}
        hidden={Boolean(editor)}
        onClick={focusInput}
      >
        {children}
      </div>
    </section>
  );
}

/** A click on the screen puts the cursor on the input line, unless it has selected text to copy. */
function focusInput({ currentTarget, target }: MouseEvent): void {
  if (getSelection()?.isCollapsed === false || (target as Element).closest('[data-keeps-focus]'))
    return;
  currentTarget.querySelector('textarea')?.focus();
}
