import { Dialog } from 'radix-ui';
import { useRef, type ReactNode } from 'react';
import styles from './Sheet.module.css';

interface SheetProps {
  readonly label: string;
  readonly className: string;
  /** Whether to use the large text of presentation mode. */
  readonly isLarge: boolean;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A page below the top bar. It is a non-modal dialog, which Escape closes. */
export function Sheet({ label, className, isLarge, onClose, children }: SheetProps) {
  const content = useRef<HTMLDivElement>(null);
  const opener = useRef(document.activeElement);
  return (
    <Dialog.Root open modal={false} onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Content
          ref={content}
          className={`${styles.sheet} ${className}`}
          data-room={isLarge || undefined}
          aria-describedby={undefined}
          onOpenAutoFocus={(event) => {
            event.preventDefault();
            const wanted = content.current?.querySelector<HTMLElement>('[data-autofocus]');
            (wanted ?? content.current)?.focus();
          }}
          onCloseAutoFocus={(event) => {
            event.preventDefault();
            const isLost = document.activeElement === document.body;
            if (isLost && opener.current instanceof HTMLElement) opener.current.focus();
          }}
          onInteractOutside={ignoreTopBar}
        >
          <Dialog.Title className="visually-hidden">{label}</Dialog.Title>
          {children}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}

/** Keeps a page open while the user works with the top bar, a menu, a modal dialog or a notice. */
export function ignoreTopBar(event: Event): void {
  const kept = '[data-above-sheet], [aria-haspopup="menu"], [role="menu"], [data-sonner-toast]';
  if (event.target instanceof Element && event.target.closest(kept)) event.preventDefault();
}
