import type { ReactNode } from 'react';
import { useT } from '../shared/language/useT.ts';
import { BranchMenu } from './BranchMenu.tsx';
import { MoreMenu } from './MoreMenu.tsx';
import { PageButtons } from './PageButtons.tsx';
import { SearchButton } from './SearchButton.tsx';
import { ModeButtons } from './Modes.tsx';
import styles from './TopBar.module.css';
import { ServerMenu } from './ServerMenu.tsx';

interface TopBarProps {
  /** The description of the open scenario, shown below the rest of the bar. */
  readonly line: ReactNode;
  readonly isNarrow: boolean;
}

/**
 * The top bar: the mode on the left, playback controls fixed in the middle, and other pages
 * on the right.
 */
export function TopBar({ line, isNarrow }: TopBarProps) {
  const t = useT();
  return (
    <header className={styles.bar} aria-label={t('topbar.label')}>
      <div className={styles.line}>
        <div className={styles.side}>
          <h1 className={styles.brand}>Slotscope</h1>
          {!isNarrow && <ModeButtons />}
          <ServerMenu />
        </div>
        <div className={styles.side} data-end>
          {!isNarrow && <BranchMenu />}
          <SearchButton />
          {!isNarrow && <PageButtons />}
          <MoreMenu isNarrow={isNarrow} />
        </div>
      </div>
      {line}
    </header>
  );
}
