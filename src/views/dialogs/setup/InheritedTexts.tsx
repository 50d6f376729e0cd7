import { discardInherited, useInherited } from '../../../files/importedTexts.ts';
import { formatList } from '../../../i18n/translate.ts';
import { useT } from '../../../i18n/useT.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './SetupDialog.module.css';

/** Names the open run's files that are combined with the new ones, and offers to leave them out. */
export function InheritedTexts() {
  const t = useT();
  const sources = useInherited();
  if (sources.length === 0) return null;
  return (
    <section className={styles.file} aria-label={t('setup.inheritedTitle')}>
      <header className={styles.fileHead}>
        <strong>{t('setup.inheritedTitle')}</strong>
        <Button onClick={() => void discardInherited()}>{t('setup.inheritedRemove')}</Button>
      </header>
      <p>{t('setup.inherited', { names: formatList(t, sources) })}</p>
    </section>
  );
}
