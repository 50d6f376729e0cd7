/**
 * The docked panels around the selected view. They start closed, and their open state and sizes are
 * stored in the browser.
 */
import { Fragment, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { useT } from '../i18n/useT.ts';
import { useLayout, type DockName } from '../store/layout.ts';
import { panel as shards } from '../views/shards/panel.tsx';
import { OverlayBoundary } from './Boundary.tsx';
import styles from './DesktopLayout.module.css';
import { PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';
import { panelStorage } from './panelStorage.ts';
import { SeenBy } from './SeenBy.tsx';
import { useIsShown } from './shownPanels.ts';

const FIXED = { groupResizeBehavior: 'preserve-pixel-size' } as const;

/**
 * Lays out three columns: the node list, the selected view, and the inspector above the redis-cli
 * console. Another panel may cover the whole third column.
 */
export function Columns({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const open = useLayout((layout) => layout.openDocks);
  const wanted = useLayout((layout) => layout.cover);
  const isThere = useIsShown();
  const cover = PANELS.find(
    (one) => one.place.at === 'cover' && one.name === wanted && isThere(one),
  );
  const hasList = !isPresenting && open.includes('nodes');
  const hasSide = cover !== undefined || hasList || (!isPresenting && open.includes('console'));
  const id = hasList ? 'columns' : hasSide ? 'columns-side' : 'columns-alone';
  const sizes = useDefaultLayout({
    id,
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  return (
    <Group {...sizes} className={styles.columns}>
      {hasList && (
        <Panel id="shards" defaultSize={208} minSize={150} maxSize={360} {...FIXED}>
          <nav className={styles.list} aria-label={t('shards.tab')}>
            <OverlayBoundary>
              <SeenBy />
            </OverlayBoundary>
            <PanelPane panel={shards} />
          </nav>
        </Panel>
      )}
      {hasList && <Separator className={styles.upright} aria-label={t('app.resizeShards')} />}
      <Panel id="centre" minSize={320} className={styles.centre}>
        {children}
      </Panel>
      {hasSide && <Separator className={styles.upright} aria-label={t('app.resizeInspector')} />}
      {hasSide && (
        <Panel id="side" defaultSize={344} minSize={260} maxSize={620} {...FIXED}>
          {cover === undefined ? (
            <Dock id="side" at="right" open={open} />
          ) : (
            <div className={styles.panel}>
              <PanelPane panel={cover} />
            </div>
          )}
        </Panel>
      )}
    </Group>
  );
}

interface DockProps {
  /** The key under which the panel sizes are stored. */
  readonly id: string;
  readonly at: 'right' | 'bottom';
  readonly open: readonly DockName[];
}

/** The open docked panels on one side of the page, with draggable separators between them. */
export function Dock({ id, at, open }: DockProps) {
  const t = useT();
  const sizes = useDefaultLayout({
    id,
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  const docked = PANELS.flatMap((panel) =>
    panel.place.at === at && open.includes(panel.place.dock) ? [{ panel, ...panel.place }] : [],
  );
  return (
    <Group
      {...sizes}
      orientation={at === 'right' ? 'vertical' : 'horizontal'}
      className={styles.group}
    >
      {docked.map(({ panel, size, resize }, place) => (
        <Fragment key={panel.name}>
          {resize && place > 0 && (
            <Separator
              className={at === 'right' ? styles.level : styles.upright}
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
