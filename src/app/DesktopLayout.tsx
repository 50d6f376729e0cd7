import { ChevronLeft } from 'lucide-react';
import { useEffect } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { useStore } from 'zustand';
import { useT } from '../i18n/useT.ts';
import { setDockOpen, useLayout } from '../store/layout.ts';
import { onNodeClick } from '../store/selection.ts';
import { futureStore } from '../store/time/future.ts';
import { Button } from '../ui/Button.tsx';
import { FailoverTimeline } from '../views/overview/charts.ts';
import { Boundary } from './Boundary.tsx';
import { Centre } from './Centre.tsx';
import styles from './DesktopLayout.module.css';
import { Dock } from './Docks.tsx';
import { panelStorage } from './panelStorage.ts';

/**
 * The desktop layout, with the selected view above the failover timeline. Double-clicking a
 * separator resets its size.
 */
export function DesktopLayout() {
  const t = useT();
  const rows = useDefaultLayout({
    id: 'rows',
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  const isPresenting = useLayout((layout) => layout.isPresenting);
  useEffect(
    () => (isPresenting ? undefined : onNodeClick(() => setDockOpen('nodes', true))),
    [isPresenting],
  );
  if (isPresenting)
    return (
      <div className={styles.room} data-room>
        <Centre />
        <Boundary>
          <FailoverTimeline />
        </Boundary>
      </div>
    );
  return (
    <Group {...rows} orientation="vertical" className={styles.group}>
      <Panel id="upper" minSize={240}>
        <Centre />
      </Panel>
      <Separator className={styles.level} aria-label={t('app.resizeTimeline')} />
      <Panel id="lower" defaultSize="35%" minSize={224} collapsible>
        <Lower />
      </Panel>
    </Group>
  );
}

/**
 * The failover timeline pane. It stays visible while a what-if simulation is shown, because that
 * simulation's result is drawn on the timeline.
 */
function Lower() {
  const t = useT();
  const isOpen = useLayout((layout) => layout.openDocks.includes('lanes'));
  const hasFuture = useStore(futureStore, ({ shown }) => shown !== null);
  if (!isOpen && !hasFuture)
    return (
      <Boundary>
        <FailoverTimeline />
      </Boundary>
    );
  return (
    <div className={styles.lanes}>
      {isOpen && (
        <Button
          look="quiet"
          className={styles.back}
          title={t('app.toFailover')}
          aria-label={t('app.toFailover')}
          onClick={() => setDockOpen('lanes', false)}
        >
          <ChevronLeft size={16} aria-hidden />
        </Button>
      )}
      <Dock id="lower" at="bottom" open={['lanes']} />
    </div>
  );
}
