import { Fragment } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { useT } from '../i18n/useT.ts';
import { useLayout } from '../store/layout.ts';
import { later } from '../ui/later.tsx';
import { panel as shards } from '../views/shards/panel.tsx';
import { Boundary } from './Boundary.tsx';
import { Centre } from './Centre.tsx';
import styles from './DesktopLayout.module.css';
import { PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';
import { panelStorage } from './panelStorage.ts';
import { useIsShown } from './shownPanels.ts';

const PhaseStrip = later(() =>
  import('../views/lesson/PhaseStrip.tsx').then((part) => part.PhaseStrip),
);

/**
 * Shards | centre | inspector over console, above timeline | anatomy. Sizes are remembered; double-click
 * resets. A room sees the centre only, and the failover's phases.
 */
export function DesktopLayout() {
  const t = useT();
  const rows = useDefaultLayout({ id: 'rows', storage: panelStorage });
  const isPresenting = useLayout((layout) => layout.isPresenting);
  if (isPresenting)
    return (
      <div className={styles.room} data-room>
        <div className={styles.roomCentre}>
          <Centre />
        </div>
        <Boundary>
          <PhaseStrip />
        </Boundary>
      </div>
    );
  return (
    <Group {...rows} orientation="vertical" className={styles.group}>
      <Panel id="upper" minSize={240}>
        <Upper />
      </Panel>
      <Separator className={styles.level} aria-label={t('app.resizeTimeline')} />
      <Panel id="lower" defaultSize={232} minSize={96} collapsible {...FIXED}>
        <Dock at="bottom" id="lower" orientation="horizontal" />
      </Panel>
    </Group>
  );
}

function Upper() {
  const t = useT();
  const columns = useDefaultLayout({ id: 'columns', storage: panelStorage });
  return (
    <Group {...columns} className={styles.group}>
      <Panel id="shards" defaultSize={208} minSize={150} maxSize={360} collapsible {...FIXED}>
        <nav className={styles.panel} aria-label={t('app.shards')}>
          <PanelPane panel={shards} />
        </nav>
      </Panel>
      <Separator className={styles.upright} aria-label={t('app.resizeShards')} />
      <Panel id="centre" minSize={320}>
        <Centre />
      </Panel>
      <Separator className={styles.upright} aria-label={t('app.resizeInspector')} />
      <Panel id="side" defaultSize={344} minSize={260} maxSize={620} collapsible {...FIXED}>
        <Side />
      </Panel>
    </Group>
  );
}

/** A panel that covers it stays as long as the run has something to show there. */
function Side() {
  const wanted = useLayout((layout) => layout.cover);
  const isThere = useIsShown();
  const cover = PANELS.find(({ name, place }) => place.at === 'cover' && name === wanted);
  if (cover === undefined || !isThere(cover))
    return <Dock at="right" id="side" orientation="vertical" />;
  return (
    <div className={styles.panel}>
      <PanelPane panel={cover} />
    </div>
  );
}

const FIXED = { groupResizeBehavior: 'preserve-pixel-size' } as const;

interface DockProps {
  readonly at: 'right' | 'bottom';
  /** The browser remembers its panels' sizes by it. */
  readonly id: string;
  readonly orientation: 'horizontal' | 'vertical';
}

/** The panels of one side, with something to drag between them. */
function Dock({ at, id, orientation }: DockProps) {
  const t = useT();
  const sizes = useDefaultLayout({ id, storage: panelStorage });
  const docked = PANELS.flatMap((panel) =>
    panel.place.at === at ? [{ panel, ...panel.place }] : [],
  );
  return (
    <Group {...sizes} orientation={orientation} className={styles.group}>
      {docked.map(({ panel, size, resize }) => (
        <Fragment key={panel.name}>
          {resize && (
            <Separator
              className={orientation === 'vertical' ? styles.level : styles.upright}
              aria-label={resize(t)}
            />
          )}
          <Panel id={panel.name} {...size}>
            <div className={styles.panel}>
              <PanelPane panel={panel} />
            </div>
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}
