import { createContext, useContext, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { textEm } from '../../charts/textEm.ts';
import { RunStatus } from './RunStatus.tsx';
import styles from './StoryLine.module.css';

/** On a phone the headline's buttons stand in this element, at the bottom of the screen. */
export const ActionsSlot = createContext<HTMLElement | null>(null);

interface HeadlineProps {
  readonly text: string;
  /** What a screen reader hears, where that is not the text itself. */
  readonly spoken?: string;
  /** The result of a what-if simulation, beside the status. */
  readonly note?: ReactNode;
  /** Buttons, the main one last: they are aligned at their end, so a new one never moves those behind it. */
  readonly children?: ReactNode;
}

/** The widths from which the text is set smaller, so that it has room on two lines. */
const LONG_EM = 52;
const VERY_LONG_EM = 90;

/** The outcome in bold, then its details; below them data loss and risk; beside them what to do next. */
export function Headline({ text, spoken, note, children }: HeadlineProps) {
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
          aria-live={spoken === undefined ? 'polite' : undefined}
          data-length={length}
        >
          <b>{lead}</b>
          {rest}
        </p>
        {spoken !== undefined && (
          <p className="visually-hidden" aria-live="polite">
            {spoken}
          </p>
        )}
        <RunStatus>{note}</RunStatus>
      </div>
      {slot === null ? actions : createPortal(actions, slot)}
    </>
  );
}
