import {
  createContext,
  useContext,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type ReactNode,
} from 'react';
import { createPortal } from 'react-dom';
import { useT } from '../../i18n/useT.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { useIsPresenting } from '../runData/useIsPresenting.ts';
import { RunStatus } from './RunStatus.tsx';
import styles from './HeadlineBar.module.css';
import { useDisclosure } from './useDisclosure.ts';
import { useFittedHeadline } from './useFittedHeadline.ts';
import { writeSentences } from './writeSentences.ts';

/**
 * On a phone, the headline's buttons are rendered into this element at the bottom of the screen.
 */
export const ActionsSlot = createContext<HTMLElement | null>(null);

export interface HeadlineText {
  readonly text: string;
  /** Present if the text has measurements that change all the time, such as an outage's length. */
  readonly running?: {
    /** Returns the text with the latest measurements. */
    readonly read: () => string;
    /** A key that changes when something new has happened. Only then is the text announced. */
    readonly stage: string;
  };
}

interface HeadlineRowProps extends HeadlineText {
  /** The result of a what-if simulation, shown after the supporting sentences. */
  readonly note?: ReactNode;
  /**
   * The buttons, with the primary button last. They are right-aligned, so adding a button on the
   * left does not move the others.
   */
  readonly children?: ReactNode;
}

/**
 * The status headline: the first sentence in large type, and below it the supporting sentences that
 * fit. The suggested actions and the run's status are beside it. More shows whatever does not fit,
 * over the view below, so the bar's height never changes.
 */
export function HeadlineRow({ text, running, note, children }: HeadlineRowProps) {
  const t = useT();
  const slot = useContext(ActionsSlot);
  // A presentation has the run's status among its controls.
  const isPresenting = useIsPresenting();
  const row = useRef<HTMLDivElement>(null);
  const [isOpen, toggle] = useDisclosure(row);
  useFittedHeadline(row, isOpen);
  const actions = (
    <div className={styles.actions} data-part="actions">
      {children}
    </div>
  );
  return (
    <div ref={row} className={styles.row} data-open={isOpen || undefined}>
      <div className={styles.words} data-part="words">
        <div>
          <Sentences text={text} read={running?.read} />
          <span className={styles.note} data-part="note">
            {note}
          </span>{' '}
          <button
            type="button"
            className={styles.more}
            data-part="more"
            aria-expanded={isOpen}
            onClick={toggle}
          >
            {t(isOpen ? 'headline.less' : 'headline.more')}
          </button>
        </div>
      </div>
      <Announcement text={running ? text : ''} stage={running?.stage ?? ''} />
      {!isPresenting && <RunStatus />}
      {slot === null ? actions : createPortal(actions, slot)}
    </div>
  );
}

/** Minimum interval between two updates of the measurements, so that the digits stay readable. */
const REDRAW_MS = 100;

interface SentencesProps {
  readonly text: string;
  readonly read: (() => string) | undefined;
}

/** The headline's text. The latest measurements are written directly to the DOM, bypassing React. */
function Sentences({ text, read }: SentencesProps) {
  const element = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => writeSentences(element.current, read?.() ?? text), [text, read]);
  useEffect(() => {
    if (read === undefined) return undefined;
    let lastMs = -Infinity;
    return onTick((timeMs) => {
      if (timeMs - lastMs < REDRAW_MS) return;
      lastMs = timeMs;
      writeSentences(element.current, read());
    });
  }, [read]);
  return (
    <p
      ref={element}
      className={styles.text}
      data-testid="headline"
      data-part="text"
      aria-live={read ? 'off' : 'polite'}
    />
  );
}

function write(element: HTMLElement | null, text: string): void {
  if (element !== null && element.textContent !== text) element.textContent = text;
}

/**
 * How long the text for screen readers is kept, which is long enough to read it aloud. It is then
 * cleared, because its measurements become stale.
 */
const ANNOUNCED_MS = 3_000;

/** A live region that has the text from the moment at which `stage` last changed. */
function Announcement({ text, stage }: { readonly text: string; readonly stage: string }) {
  const region = useRef<HTMLParagraphElement>(null);
  const [announced, setAnnounced] = useState({ stage, text });
  if (announced.stage !== stage) setAnnounced({ stage, text });
  useEffect(() => {
    write(region.current, announced.text);
    const timer = setTimeout(() => write(region.current, ''), ANNOUNCED_MS);
    return () => clearTimeout(timer);
  }, [announced]);
  return <p ref={region} className="visually-hidden" aria-live="polite" />;
}
