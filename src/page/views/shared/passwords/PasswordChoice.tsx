import type { ReactNode } from 'react';
import { Button } from '../../../ui/Button.tsx';
import { useT } from '../language/useT.ts';
import styles from './PasswordChoice.module.css';
import type { Passwords } from './usePasswords.ts';

/** Says what happens to the passwords of an export, and lets the user include the real ones. */
export function PasswordChoice({
  passwords,
}: {
  readonly passwords: Passwords<unknown>;
}): ReactNode {
  const t = useT();
  const { state, hasSecret, choose } = passwords;
  if (state === 'none' && !hasSecret) return null;
  if (state === 'asking')
    return (
      <div className={styles.choice} data-warns role="alert">
        <p>{t('passwords.wouldChange')}</p>
        <Button onClick={() => choose('placeholders')}>{t('passwords.usePlaceholders')}</Button>
        <Button onClick={() => choose('real')}>{t('passwords.include')}</Button>
      </div>
    );
  return (
    <div className={styles.choice} data-warns={hasSecret || undefined}>
      {state === 'checking' && <p role="note">{t('passwords.checking')}</p>}
      {state === 'placeholders' && <p role="note">{t('passwords.replaced')}</p>}
      {hasSecret && <p role="note">{t('notices.secrets')}</p>}
      {state !== 'none' && (
        <label>
          <input
            type="checkbox"
            checked={state === 'real'}
            onChange={({ target }) => choose(target.checked ? 'real' : 'placeholders')}
          />
          {t('passwords.include')}
        </label>
      )}
    </div>
  );
}
