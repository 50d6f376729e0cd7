import { useT } from '../i18n/useT.ts';
import { Button } from '../ui/Button.tsx';
import { fetchLazyParts, useHasMissingParts } from '../ui/lazy.tsx';
import styles from './LinkNotice.module.css';

/**
 * A notice that some panels or dialogs failed to load. It is rendered inline, because the toasts
 * may be among the missing parts.
 */
export function MissingParts() {
  const t = useT();
  if (!useHasMissingParts()) return null;
  return (
    <div className={styles.notice} role="alert">
      <span>{t('app.partsMissing')}</span>
      <Button onClick={fetchLazyParts}>{t('app.tryAgain')}</Button>
    </div>
  );
}
