import type { ReactNode } from 'react';
import { useT } from '../../i18n/useT.ts';
import { BranchMenu } from './BranchMenu.tsx';
import { Clock } from './Clock.tsx';
import { LedgerCount } from './LedgerCount.tsx';
import { PageButtons } from './PageButtons.tsx';
import { SeedButton } from './SeedButton.tsx';
import { SpeedSlider } from './SpeedSlider.tsx';
import { StartButton } from './StartButton.tsx';
import styles from './TopBar.module.css';
import { Transport } from './Transport.tsx';

interface TopBarProps {
  /** The line about the open scenario; below everything else. */
  readonly line: ReactNode;
  /** The button that leads to many runs. */
  readonly manyRuns: ReactNode;
  readonly isNarrow: boolean;
}

/** Names the run, its time, speed and branch; and has the page's own switches. */
export function TopBar({ line, manyRuns, isNarrow }: TopBarProps) {
  const t = useT();
  return (
    <header
      className={styles.bar}
      data-narrow={isNarrow || undefined}
      aria-label={t('topbar.label')}
    >
      <div className={styles.line}>
        <h1 className={styles.brand}>Slotscope</h1>
        <StartButton />
        {!isNarrow && <TimeControls />}
        <span className={styles.space} />
        {!isNarrow && manyRuns}
        {!isNarrow && <LedgerCount />}
        {!isNarrow && <SeedButton />}
        <BranchMenu />
        <PageButtons isNarrow={isNarrow} />
      </div>
      {isNarrow && (
        <div className={styles.line}>
          <TimeControls />
        </div>
      )}
      {line}
    </header>
  );
}

function TimeControls() {
  return (
    <>
      <Transport />
      <SpeedSlider />
      <Clock />
    </>
  );
}
