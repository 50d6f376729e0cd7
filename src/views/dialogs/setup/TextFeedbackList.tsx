import { useT } from '../../../i18n/useT.ts';
import type { TextFeedback } from '../../../twin/texts/gather.ts';
import styles from './SetupDialog.module.css';
import { describeFeedback } from '../../../sentences/texts/textWords.ts';

/** Shows what kind of text was imported, what it reveals, and what else to provide. */
export function TextFeedbackList({ feedback }: { readonly feedback: readonly TextFeedback[] }) {
  const t = useT();
  return feedback.map((one) => {
    const [first, ...rest] = new Set(describeFeedback(t, one));
    return (
      <section key={`${one.source} ${one.kind}`} className={styles.file} aria-label={one.kind}>
        <strong>{feedback.length > 1 ? `${one.source}: ${first}` : first}</strong>
        {rest.map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
      </section>
    );
  });
}
