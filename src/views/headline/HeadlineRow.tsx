import { createContext, useContext, useEffect, useRef, useState, type ReactNode } from 'react';
import { createPortal } from 'react-dom';
import { textEm } from '../../charts/textEm.ts';
import { onTick } from '../../store/link/frameLoop.ts';
import { RunStatus } from './RunStatus.tsx';
import styles from './HeadlineBar.module.css';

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
export function HeadlineRow({ text, running, note, children }: HeadlineRowProps) {
  const slot = useContext(ActionsSlot);
  const widthEm = textEm(text);
  const length = widthEm > VERY_LONG_EM ? 'veryLong' : widthEm > LONG_EM ? 'long' : 'short';
  const actions = <div className={styles.actions}>{children}</div>;
  return (
    <>
      <div className={styles.words}>
        <p className={styles.text} aria-live={running ? 'off' : 'polite'} data-length={length}>
          <Sentences key={running ? 'running' : 'still'} text={text} read={running?.read} />
        </p>
        <Announcement text={running ? text : ''} stage={running?.stage ?? ''} />
        <RunStatus>{note}</RunStatus>
      </div>
      {slot === null ? actions : createPortal(actions, slot)}
    </>
  );
}

function splitLead(text: string): readonly [lead: string, rest: string] {
  const [, lead = text, rest = ''] = /^(.*?(?:\. |。))(.+)$/s.exec(text) ?? [];
  return [lead, rest];
}

/** Minimum interval between two updates of the measurements, so that the digits stay readable. */
const REDRAW_MS = 100;

interface SentencesProps {
  readonly text: string;
  readonly read: (() => string) | undefined;
}

/** The headline's text. The latest measurements are written directly to the DOM, bypassing React. */
function Sentences({ text, read }: SentencesProps) {
  const [bold, plain] = [useRef<HTMLElement>(null), useRef<HTMLElement>(null)];
  useEffect(() => {
    if (read === undefined) return undefined;
    let lastMs = -Infinity;
    return onTick((timeMs) => {
      if (timeMs - lastMs < REDRAW_MS) return;
      lastMs = timeMs;
      const [lead, rest] = splitLead(read());
      write(bold.current, lead);
      write(plain.current, rest);
    });
  }, [read, bold, plain]);
  const [lead, rest] = splitLead(text);
  return (
    <>
      <b ref={bold}>{lead}</b>
      <span ref={plain}>{read === undefined ? withWholeDurations(rest) : rest}</span>
    </>
  );
}

/** Prevents a line break between a duration and its unit. */
function withWholeDurations(text: string): ReactNode {
  return text.split(/(\d[\d.]* m?s\b)/).map((part, at) =>
    at % 2 === 0 ? (
      part
    ) : (
      <span key={at} className={styles.duration}>
        {part}
      </span>
    ),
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
