import type { ReactNode } from 'react';
import { copyText } from '../../store/clipboard.ts';
import { openDialog } from '../../store/layout.ts';
import { Button } from '../../ui/Button.tsx';
import { useT } from '../shared/language/useT.ts';
import { UndoButtons } from '../shared/undo/lazyUndo.ts';
import { BranchMenu } from './BranchMenu.tsx';
import { Brand } from './Brand.tsx';
import { DeploymentMenu } from './DeploymentMenu.tsx';
import { ModeButtons } from './Modes.tsx';
import { MoreMenu } from './MoreMenu.tsx';
import { Places } from './Places.tsx';
import { SearchButton } from './SearchButton.tsx';
import { useRun } from '../../store/session/context.ts';
import { usePlace } from '../../store/places.ts';
import styles from './TopBar.module.css';

interface TopBarProps {
  /** The description of the open scenario, shown below the rest of the bar. */
  readonly line: ReactNode;
  readonly isNarrow: boolean;
}

/** The top bar says where the user is. Only in Play does it also describe the open run's deployment. */
export function TopBar({ line, isNarrow }: TopBarProps) {
  const t = useT();
  const isInPlay = usePlace() === 'play';
  return (
    <header className={styles.bar} aria-label={t('topbar.label')}>
      <div className={styles.line} data-above-sheet>
        <Brand />
        {isInPlay && !isNarrow && (
          <>
            <ModeButtons />
            <DeploymentMenu />
            <BranchMenu />
          </>
        )}
        <Places isNarrow={isNarrow} />
        <SearchButton />
        {!isNarrow && (isInPlay ? <ShareRunButton /> : <SharePageButton />)}
        <MoreMenu isNarrow={isNarrow} />
      </div>
      {isInPlay && isNarrow && (
        <div className={styles.second}>
          <DeploymentMenu isIcon />
          <ModeButtons />
          <UndoButtons />
        </div>
      )}
      <div inert={!isInPlay}>{line}</div>
    </header>
  );
}

function ShareRunButton() {
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  return (
    <Button
      aria-label={t('topbar.share')}
      whyNot={isLive ? t('live.noShare') : null}
      onClick={() => openDialog('share')}
    >
      {t('topbar.shareShort')}
    </Button>
  );
}

/** A page whose link can contain the user's data has a button of its own, which checks that link. */
function SharePageButton() {
  const t = useT();
  const share = (): void => {
    const own = document.querySelector<HTMLElement>('[data-shares-page]');
    if (own === null) void copyText(location.href);
    else own.click();
  };
  return (
    <Button title={t('topbar.sharePage')} onClick={share}>
      {t('topbar.shareShort')}
    </Button>
  );
}
