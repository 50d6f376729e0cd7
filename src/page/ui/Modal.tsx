import { X } from 'lucide-react';
import { Dialog } from 'radix-ui';
import { useRef, type ReactNode } from 'react';
import { Button } from './Button.tsx';
import styles from './Modal.module.css';

interface ModalProps {
  readonly open: boolean;
  readonly onClose: () => void;
  readonly title: string;
  readonly closeLabel: string;
  readonly intro?: string;
  readonly width?: number;
  readonly children: ReactNode;
}

/** A modal dialog that traps the focus and restores it on close. A field with `data-keeps-escape` handles Escape itself. */
export function Modal({
  open,
  onClose,
  title,
  closeLabel,
  intro,
  width = 560,
  children,
}: ModalProps) {
  const content = useRef<HTMLDivElement>(null);
  return (
    <Dialog.Root open={open} onOpenChange={(isOpen) => !isOpen && onClose()}>
      <Dialog.Portal>
        <Dialog.Overlay className={styles.veil} />
        <Dialog.Content
          className={styles.modal}
          style={{ width }}
          ref={content}
          data-above-sheet
          onEscapeKeyDown={(event) => {
            if ((event.target as Element).matches('[data-keeps-escape]')) event.preventDefault();
          }}
          onOpenAutoFocus={(event) => {
            // Focus the main field, or else the dialog itself, instead of the close button that
            // comes first.
            event.preventDefault();
            const wanted = content.current?.querySelector<HTMLElement>('[data-autofocus]');
            (wanted ?? content.current)?.focus();
          }}
          {...(intro === undefined ? { 'aria-describedby': undefined } : {})}
        >
          <header className={styles.head}>
            <Dialog.Title className={styles.title}>{title}</Dialog.Title>
            <Dialog.Close asChild>
              <Button look="quiet" className={styles.close} aria-label={closeLabel}>
                <X size={16} aria-hidden />
              </Button>
            </Dialog.Close>
          </header>
          {intro !== undefined && (
            <Dialog.Description className={styles.intro}>{intro}</Dialog.Description>
          )}
          <div className={styles.body}>{children}</div>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
