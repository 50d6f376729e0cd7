import { PanelRight, Terminal } from 'lucide-react';
import { useT } from '../i18n/useT.ts';
import { showConsole } from '../store/console/openConsole.ts';
import { coverSide, setDockOpen, useLayout } from '../store/layout.ts';
import { Button } from '../ui/Button.tsx';
import { WhatIfMenu } from '../views/topbar/WhatIfMenu.tsx';
import styles from './DesktopLayout.module.css';

/** The end of the tab bar: the What if menu, and the buttons that toggle the docked panels. */
export function DockButtons() {
  const t = useT();
  const open = useLayout((layout) => layout.openDocks);
  const cover = useLayout((layout) => layout.cover);
  const hasConsole = open.includes('console') && cover === null;
  const toggleNodes = (): void => {
    coverSide(null);
    setDockOpen('nodes', !open.includes('nodes'));
  };
  return (
    <div className={styles.dockButtons}>
      <WhatIfMenu />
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
