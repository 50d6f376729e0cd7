import type { ReactNode } from 'react';
import { Button } from './Button.tsx';
import { Tip } from './Tip.tsx';
import styles from './IconButton.module.css';

interface IconButtonProps {
  readonly label: string;
  /** The keyboard shortcut, shown in the tooltip. */
  readonly keys?: string;
  readonly icon: ReactNode;
  readonly onClick: () => void;
  readonly whyNot?: string | null;
  readonly pressed?: boolean;
  readonly look?: 'plain' | 'quiet';
}

export function IconButton(props: IconButtonProps) {
  const { label, keys, icon, onClick, whyNot, pressed, look = 'quiet' } = props;
  return (
    <Tip text={whyNot ? `${label}: ${whyNot}` : label} keys={keys}>
      <Button
        look={look}
        className={styles.icon}
        aria-label={label}
        aria-pressed={pressed}
        aria-disabled={whyNot ? true : undefined}
        onClick={whyNot ? undefined : onClick}
      >
        {icon}
      </Button>
    </Tip>
  );
}
