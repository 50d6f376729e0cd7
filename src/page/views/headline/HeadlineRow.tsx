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
import { layoutOf, useLesson } from '../../store/lesson/lesson.ts';
import { BackButton } from '../shared/controls/BackButton.tsx';
import { useIsPresenting } from '../shared/runData/useIsPresenting.ts';
import { RunStatus } from './RunStatus.tsx';
import styles from './HeadlineBar.module.css';
import { ActionButtons } from './ActionButtons.tsx';
import { writeSentences } from './writeSentences.ts';
import { useSession } from '../../store/session/context.ts';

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

export interface HeadlineRowProps extends HeadlineText {
  /** Precedes the text in large type. It may quote a program, so it is not split into sentences. */
  readonly lead?: string;
  /** Short notes that follow the sentences. */
  readonly notes?: ReactNode;
  /** Leaves the guide that has taken over the headline. A presentation has its own *Back*. */
  readonly onBack?: () => void;
  /** The `Action`s that the headline offers. */
  readonly children?: ReactNode;
}

/**
 * The status headline: the lead sentence in large type, and the supporting sentence below it. Beside
 * it are the buttons.
 */
export function HeadlineRow(props: HeadlineRowProps) {
  const { lead = '', text, running, notes, onBack, children } = props;
  const slot = useContext(ActionsSlot);
  // Every other layout has the run's status in its player.
  const hasStatus = useLesson(layoutOf) === 'lesson';
  const isPresenting = useIsPresenting();
  const offers = (
    <div className={styles.offers}>
      <ActionButtons>{children}</ActionButtons>
    </div>
  );
  return (
    <div className={styles.row}>
      <div className={styles.words}>
        <Sentences lead={lead} text={text} read={running?.read} />{' '}
        <p className={styles.notes}>{notes}</p>
      </div>
      <Announcement text={running ? `${lead} ${text}`.trim() : ''} stage={running?.stage ?? ''} />
      {hasStatus && (
        <div className={styles.status}>
          <RunStatus />
        </div>
      )}
      {slot === null ? offers : createPortal(offers, slot)}
      {onBack && !isPresenting && (
        <div className={styles.back}>
          <BackButton onClick={onBack} />
        </div>
      )}
    </div>
  );
}

interface SentencesProps {
  readonly lead: string;
  readonly text: string;
  readonly read: (() => string) | undefined;
}

/** The headline's text. The measurements of each summary are written directly to the DOM. */
function Sentences({ lead, text, read }: SentencesProps) {
  const session = useSession();
  const element = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(
    () => writeSentences(element.current, read?.() ?? text, lead),
    [lead, text, read],
  );
  useEffect(() => {
    if (read === undefined) return undefined;
    return session.subscribe(({ summary }, previous) => {
      if (summary !== previous.summary) writeSentences(element.current, read(), lead);
    });
  }, [session, lead, read]);
  return (
    <p
      ref={element}
      className={styles.text}
      data-testid="headline"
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
