import type { ReactNode } from 'react';
import { splitSentences } from '../../../../text/sentences/joinSentences.ts';
import { useT } from '../../shared/language/useT.ts';
import styles from './Test.module.css';

interface FindingProps {
  /** The number by which a row of the table leads to this card. */
  readonly number: number;
  readonly severity: 'error' | 'warning' | 'note';
  readonly title: string;
  /** The paragraphs that the user can unfold. Empty ones are left out. */
  readonly texts: readonly string[];
  /** The advice that follows those paragraphs. */
  readonly advice?: string;
  readonly children: ReactNode;
}

/** The card of one finding. */
export function Finding({ number, severity, title, texts, advice = '', children }: FindingProps) {
  const t = useT();
  const shown = texts.filter(Boolean);
  return (
    <li id={`finding-${number}`} tabIndex={-1} className={styles.finding} data-severity={severity}>
      <h4>{title}</h4>
      {(shown.length > 0 || advice !== '') && (
        <details>
          <summary>{t('test.details')}</summary>
          {shown.map((text) => (
            <p key={text}>{text}</p>
          ))}
          {advice !== '' && <Advice text={advice} />}
        </details>
      )}
      {children}
    </li>
  );
}

/** Lists the sentences of an advice, so that each risk, precondition and step has its own line. */
export function Advice({ text }: { readonly text: string }) {
  const sentences = splitSentences(text);
  if (sentences.length < 2) return <p>{text}</p>;
  return (
    <ul className={styles.advice}>
      {sentences.map((sentence, at) => (
        <li key={`${at} ${sentence}`}>{sentence}</li>
      ))}
    </ul>
  );
}

/** Unfolds a finding, and scrolls to it. */
export function showFinding(number: number): void {
  const card = document.getElementById(`finding-${number}`);
  card?.querySelector('details')?.setAttribute('open', '');
  card?.focus();
}

export function LinkButton({
  onClick,
  children,
}: {
  readonly onClick: () => void;
  readonly children: ReactNode;
}) {
  return (
    <button type="button" className={styles.link} onClick={onClick}>
      {children}
    </button>
  );
}
