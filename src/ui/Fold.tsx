import type { ReactNode } from 'react';
import styles from './Fold.module.css';

interface FoldProps {
  readonly title: string;
  /** A summary of the settings inside the section, visible while the section is collapsed. */
  readonly note?: string;
  readonly isOpen?: boolean;
  readonly children: ReactNode;
}

/** A collapsible section for rarely needed form fields. */
export function Fold({ title, note, isOpen = false, children }: FoldProps) {
  return (
    <details className={styles.fold} open={isOpen}>
      <summary>
        {title}
        {note !== undefined && <span className={styles.note}>{note}</span>}
      </summary>
      {children}
    </details>
  );
}
