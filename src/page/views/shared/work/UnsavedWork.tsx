import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { exportUnsaved } from '../../../files/exportUnsaved.ts';
import { saveWorkFile } from '../../../files/workFile.ts';
import { dismissUnsaved, unsavedScreensStore } from '../../../store/work/unsavedScreens.ts';
import { workStatusStore } from '../../../store/work/workStatus.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from '../../../ui/NoticeBar.module.css';
import { useT } from '../language/useT.ts';
import { useWorkspace } from '../../../store/session/context.ts';

/**
 * The notice that the browser has refused to store the user's work.
 *
 * @param children further buttons
 */
export function UnsavedWork({ children }: { readonly children?: ReactNode }) {
  const t = useT();
  if (!useStore(workStatusStore, ({ isAtRisk }) => isAtRisk)) return null;
  return (
    <Notice text={t('app.workUnsaved')}>
      <Button onClick={saveWorkFile}>{t('app.saveWork')}</Button>
      {children}
    </Notice>
  );
}

/** The same notice for the latest run, question, comparison or test that the browser has refused to store. */
export function UnsavedScreenNotice() {
  const workspace = useWorkspace();
  const t = useT();
  const screen = useStore(unsavedScreensStore, (all) => all.findLast((one) => !one.isDismissed));
  if (screen === undefined) return null;
  return (
    <Notice text={t(`app.unsaved_${screen.kind}`)}>
      <Button onClick={() => void exportUnsaved(workspace, screen)}>
        {t(`app.export_${screen.kind}`)}
      </Button>
      <Button onClick={dismissUnsaved}>{t('app.dismiss')}</Button>
    </Notice>
  );
}

function Notice({ text, children }: { readonly text: string; readonly children: ReactNode }) {
  return (
    <div className={styles.notice} role="alert" data-wraps>
      <span>{text}</span>
      <span className={styles.buttons}>{children}</span>
    </div>
  );
}
