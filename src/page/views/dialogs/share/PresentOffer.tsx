import { openDialog, setPresenting } from '../../../store/layout.ts';
import { Button } from '../../../ui/Button.tsx';
import { useIsNarrow } from '../../../ui/useMedia.ts';
import { useT } from '../../shared/language/useT.ts';
import { useIsPresenting } from '../../shared/runData/useIsPresenting.ts';
import styles from './ShareDialog.module.css';

/** Starts presentation mode, which a phone does not have. */
export function PresentOffer() {
  const t = useT();
  const isPresenting = useIsPresenting();
  if (useIsNarrow() || isPresenting) return null;
  return (
    <div className={`${styles.foot} ${styles.other}`}>
      <span className={styles.quiet}>{t('share.presentNote')}</span>
      <Button aria-keyshortcuts="Z" onClick={present}>
        {t('topbar.presentShort')}
      </Button>
    </div>
  );
}

function present(): void {
  openDialog(null);
  setPresenting(true);
}
