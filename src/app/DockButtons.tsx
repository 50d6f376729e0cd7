import { Columns2, PanelRight, Shield, Terminal } from 'lucide-react';
import { useT } from '../i18n/useT.ts';
import { showConsole } from '../store/console/openConsole.ts';
import { coverSide, setDockOpen, useLayout } from '../store/layout.ts';
import { showSafety } from '../store/headline/showSafety.ts';
import { Button } from '../ui/Button.tsx';
import styles from './DesktopLayout.module.css';
import { compareOpenRun } from '../store/compare/compareOpenRun.ts';
import { useRun } from '../store/run.ts';

/** Buttons at the end of the tab bar that open Compare and toggle the docked panels. */
export function DockButtons() {
  const t = useT();
  const open = useLayout((layout) => layout.openDocks);
  const cover = useLayout((layout) => layout.cover);
  const isLive = useRun((run) => run.isLive);
  const hasConsole = open.includes('console') && cover === null;
  const toggleNodes = (): void => {
    coverSide(null);
    setDockOpen('nodes', !open.includes('nodes'));
  };
  return (
    <div className={styles.dockButtons}>
      <Button
        look="quiet"
        aria-haspopup="dialog"
        whyNot={isLive ? t('topbar.compareLive') : null}
        onClick={() => compareOpenRun()}
      >
        <Columns2 size={15} aria-hidden />
        <span>{t('topbar.compare')}</span>
      </Button>
      <Button
        look="quiet"
        aria-pressed={cover === 'safety'}
        onClick={() => (cover === 'safety' ? coverSide(null) : showSafety())}
      >
        <Shield size={15} aria-hidden />
        <span>{t('app.resilience')}</span>
      </Button>
      <Button
        look="quiet"
        aria-pressed={hasConsole}
        aria-keyshortcuts="/"
        onClick={() => (hasConsole ? setDockOpen('console', false) : showConsole())}
      >
        <Terminal size={15} aria-hidden />
        <span>redis-cli</span>
      </Button>
      <Button look="quiet" aria-pressed={open.includes('nodes')} onClick={toggleNodes}>
        <PanelRight size={15} aria-hidden />
        <span>{t('shards.tab')}</span>
      </Button>
    </div>
  );
}
