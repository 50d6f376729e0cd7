import { ArrowLeft } from 'lucide-react';
import { Dialog } from 'radix-ui';
import type { ReactNode } from 'react';
import { Button } from './Button.tsx';
import styles from './WholePage.module.css';

interface WholePageProps {
  readonly onClose: () => void;
  readonly title: string;
  readonly closeLabel: string;
  /** The content of the dialog's top bar, other than the back button and the title. */
  readonly bar: ReactNode;
  readonly children: ReactNode;
}

/** A full-window dialog with its own top bar, which has a back button on the left. */
export function WholePage({ onClose, title, closeLabel, bar, children }: WholePageProps) {
  return (
    <Dialog.Root open onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Content className={styles.page} aria-describedby={undefined}>
          <div className={styles.bar}>
            <Button look="quiet" onClick={onClose}>
              <ArrowLeft size={16} aria-hidden />
              {closeLabel}
            </Button>
            <Dialog.Title className={styles.title}>{title}</Dialog.Title>
            {bar}
          </div>
          {children}
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
