import { createContext, useContext, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { textEm } from '../../charts/textEm.ts';
import { RunStatus } from './RunStatus.tsx';
import styles from './HeadlineBar.module.css';

/**
 * On a phone, the headline's buttons are rendered into this element at the bottom of the screen.
 */
export const ActionsSlot = createContext<HTMLElement | null>(null);

interface HeadlineRowProps {
  readonly text: string;
  /** The text for screen readers, if it differs from the visible text. */
  readonly announced?: string;
  /** The result of a what-if simulation, shown beside the run's status line. */
  readonly note?: ReactNode;
  /**
   * The buttons, with the primary button last. They are right-aligned, so adding a button on the
   * left does not move the others.
   */
  readonly children?: ReactNode;
}

/**
 * Headline widths, in em, above which a smaller font is used so that the text fits on two lines.
 */
const LONG_EM = 52;
const VERY_LONG_EM = 90;

/**
 * The status headline. It shows the run's current outcome in bold, followed by details. Data loss
 * and failover risks appear below it, and suggested actions beside it.
 */
export function HeadlineRow({ text, announced, note, children }: HeadlineRowProps) {
  const slot = useContext(ActionsSlot);
  const [, lead = text, rest = ''] = /^(.*?(?:\. |。))(.+)$/s.exec(text) ?? [];
  const widthEm = textEm(text);
  const length = widthEm > VERY_LONG_EM ? 'veryLong' : widthEm > LONG_EM ? 'long' : 'short';
  const actions = <div className={styles.actions}>{children}</div>;
  return (
    <>
      <div className={styles.words}>
        <p
          className={styles.text}
          aria-live={announced === undefined ? 'polite' : undefined}
          data-length={length}
        >
          <b>{lead}</b>
          {rest}
        </p>
        {announced !== undefined && (
          <p className="visually-hidden" aria-live="polite">
            {announced}
          </p>
        )}
        <RunStatus>{note}</RunStatus>
      </div>
      {slot === null ? actions : createPortal(actions, slot)}
    </>
  );
}
