import { Dialog } from 'radix-ui';
import { useRef, type ReactNode } from 'react';
import styles from './FullDialog.module.css';
import { ignoreTopBar } from './Sheet.tsx';

export interface FullDialogProps {
  /** Null if the dialog is the whole content of an embedded page, and cannot be closed. */
  readonly onClose: (() => void) | null;
  readonly title: string;
  /** The content of the dialog's top bar, other than the back button and the title. */
  readonly bar: ReactNode;
  readonly back: ReactNode;
  /** Whether the page's top bar stays above the dialog, and can be used. */
  readonly isBelowTopBar?: boolean;
  readonly children: ReactNode;
}

/** A full-window dialog with its own top bar, which ends with *Back*. */
export function FullDialog(props: FullDialogProps) {
  const { onClose, title, bar, back, isBelowTopBar = false, children } = props;
  const content = useRef<HTMLDivElement>(null);
  return (
    <Dialog.Root open modal={!isBelowTopBar} onOpenChange={() => onClose?.()}>
      <Dialog.Portal>
        <Dialog.Content
          ref={content}
          className={styles.page}
          data-below-bar={isBelowTopBar || undefined}
          onInteractOutside={ignoreTopBar}
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            // If a button took the focus, Space would press it.
            event.preventDefault();
            // An embedded page must not take the focus from the page around it.
            if (onClose !== null) content.current?.focus();
          }}
        >
          <div className={styles.bar}>
            <div className={styles.tools}>
              <Dialog.Title>{title}</Dialog.Title>
              {bar}
            </div>
            {back}
          </div>
          {children}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
