import type { ReactNode } from 'react';

interface CaptionProps {
  readonly text: string;
  /** The figure's longest caption. It is invisible, and keeps the height the same at every step. */
  readonly reserve: string;
}

/** A first sentence of one word, such as "Yes.", is the answer to the figure's question. */
const VERDICT = /^(?:[A-Z][a-z]+\. |\p{Script=Han}{1,3}。)/u;

export function Caption({ text, reserve }: CaptionProps): ReactNode {
  const [verdict = ''] = VERDICT.exec(text) ?? [];
  return (
    <div className="caption">
      <p aria-live="polite">
        {verdict !== '' && <b>{verdict}</b>}
        {text.slice(verdict.length)}
      </p>
      <p className="reserve">{reserve}</p>
    </div>
  );
}
