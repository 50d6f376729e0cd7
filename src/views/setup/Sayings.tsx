import { sayCode, useT } from '../../i18n/useT.ts';
import type { Saying } from '../../formats/texts/gather.ts';
import styles from './SetupDialog.module.css';

/** The page's remarks on texts that are no settings: what each is, what it tells, and what to bring instead. */
export function Sayings({ sayings }: { readonly sayings: readonly Saying[] }) {
  // In the language of the moment.
  useT();
  return sayings.map(({ kind, facts }) => (
    <section key={kind} className={styles.file} aria-label={kind}>
      <strong>{sayCode(`texts.is_${kind}`, {}, kind)}</strong>
      {facts.map(({ code, params }) => (
        <p key={`${code} ${Object.values(params).join(' ')}`}>
          {sayCode(`texts.${code}`, params, code)}
        </p>
      ))}
    </section>
  ));
}
