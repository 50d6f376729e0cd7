import { translateCode, useT } from '../../i18n/useT.ts';
import type { TextFeedback } from '../../formats/texts/gather.ts';
import styles from './SetupDialog.module.css';

/**
 * Shows feedback on imported text that contains no usable settings: what kind of text it is, what
 * it reveals, and what to paste instead.
 */
export function TextFeedbackList({ feedback }: { readonly feedback: readonly TextFeedback[] }) {
  // Re-render when the language changes.
  useT();
  return feedback.map(({ kind, facts }) => (
    <section key={kind} className={styles.file} aria-label={kind}>
      <strong>{translateCode(`texts.is_${kind}`, {}, kind)}</strong>
      {facts.map(({ code, params }) => (
        <p key={`${code} ${Object.values(params).join(' ')}`}>
          {translateCode(`texts.${code}`, params, code)}
        </p>
      ))}
    </section>
  ));
}
