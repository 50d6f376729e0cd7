/** Error boundaries for the parts of the page: a part that throws is replaced by a message, and the rest keeps working. */
import { useEffect, useState, type ReactNode } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import { layoutStore, openDialog, type DialogName } from '../../store/layout.ts';
import { Button } from '../../ui/Button.tsx';
import { ErrorBoundary, type RenderFailure } from '../../ui/ErrorBoundary.tsx';
import { useSession } from '../../store/session/context.ts';
import styles from './Boundary.module.css';

/**
 * The error boundary for a panel or bar. An error message replaces the content, and rendering is
 * retried when another run is opened.
 */
export function Boundary({ children }: { readonly children: ReactNode }) {
  const session = useSession();
  return (
    <ErrorBoundary fallback={inPlace} resetKey={session}>
      {children}
    </ErrorBoundary>
  );
}

function inPlace(failure: RenderFailure): ReactNode {
  return <FailureMessage {...failure} />;
}

interface OverlayBoundaryProps {
  /** The dialog's name, if the children are a dialog. */
  readonly dialog?: DialogName;
  readonly children: ReactNode;
}

/**
 * The boundary for a dialog or a part that is too small for the error message. The message floats
 * above the page.
 */
export function OverlayBoundary({ dialog, children }: OverlayBoundaryProps) {
  const fallback = (failure: RenderFailure): ReactNode => (
    <OverlayFailure {...failure} dialog={dialog} />
  );
  return <ErrorBoundary fallback={fallback}>{children}</ErrorBoundary>;
}

interface OverlayFailureProps extends RenderFailure {
  readonly dialog: DialogName | undefined;
}

function OverlayFailure({ message, retry, dialog }: OverlayFailureProps) {
  const t = useT();
  const [isDismissed, setDismissed] = useState(false);
  useEffect(() => {
    // Mark the failed dialog as closed, because keyboard shortcuts stay disabled while a dialog
    // counts as open.
    if (layoutStore.getState().dialog === dialog) openDialog(null);
    return layoutStore.subscribe((layout) => {
      if (layout.dialog === dialog) retry();
    });
  }, [dialog, retry]);
  if (isDismissed) return null;
  return (
    <div className={styles.overlay}>
      <FailureMessage message={message} retry={dialog ? () => openDialog(dialog) : retry}>
        <Button onClick={() => setDismissed(true)}>{t('app.dismiss')}</Button>
      </FailureMessage>
    </div>
  );
}

function FailureMessage({
  message,
  retry,
  children,
}: RenderFailure & { readonly children?: ReactNode }) {
  const t = useT();
  return (
    <div className={styles.failure} role="alert">
      <span>
        {t('app.partFailed')}{' '}
        <span className={styles.detail}>{t('app.linkDetails', { text: message })}</span>
      </span>
      <Button onClick={retry}>{t('app.tryAgain')}</Button>
      {children}
    </div>
  );
}
