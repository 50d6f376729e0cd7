import { Popover as Radix } from 'radix-ui';
import { useRef, type ReactNode, type RefObject } from 'react';
import styles from './Menu.module.css';

interface PopoverProps {
  readonly label: string;
  /** The element below which the popover opens. */
  readonly anchor: ReactNode;
  /** The side of the anchor on which it opens instead. */
  readonly side?: 'top' | 'bottom';
  /** Gets the focus back, unless the user has moved it elsewhere. A press inside its parent keeps the popover open. */
  readonly opener: RefObject<HTMLElement | null>;
  readonly className: string | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

/** A small non-modal dialog, which is open while it is mounted. */
export function Popover({
  label,
  anchor,
  side = 'bottom',
  opener,
  className,
  onClose,
  children,
}: PopoverProps): ReactNode {
  const hasLeft = useRef(false);
  return (
    <Radix.Root open onOpenChange={onClose}>
      <Radix.Anchor asChild>{anchor}</Radix.Anchor>
      <Radix.Portal>
        <Radix.Content
          className={`${styles.menu} ${className}`}
          aria-label={label}
          side={side}
          sideOffset={8}
          collisionPadding={8}
          onContextMenu={(event) => event.stopPropagation()}
          onOpenAutoFocus={(event) => {
            // Focusing a control would open its tooltip, or a phone's keyboard.
            event.preventDefault();
            (event.target as HTMLElement).focus({ preventScroll: true });
          }}
          onInteractOutside={(event) => {
            hasLeft.current = !opener.current?.parentElement?.contains(event.target as Node);
            if (!hasLeft.current) event.preventDefault();
          }}
          onCloseAutoFocus={() => hasLeft.current || opener.current?.focus()}
        >
          {children}
        </Radix.Content>
      </Radix.Portal>
    </Radix.Root>
  );
}
