/**
 * The docked panels around the selected view. They start closed, and their open state and sizes are
 * stored in the browser.
 */
import { Fragment, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { useT } from '../i18n/useT.ts';
import { useLayout, type DockName } from '../store/layout.ts';
import type { Panel as PanelSpec } from '../views/panels/Panel.ts';
import { panel as shards } from '../views/shards/panel.tsx';
import { OverlayBoundary } from './Boundary.tsx';
import styles from './DesktopLayout.module.css';
import { PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';
import { panelStorage } from './panelStorage.ts';
import { SeenBy } from './SeenBy.tsx';
import { useIsShown } from './shownPanels.ts';

const FIXED = { groupResizeBehavior: 'preserve-pixel-size' } as const;

function useCover(): PanelSpec | undefined {
  const wanted = useLayout((layout) => layout.cover);
  const isThere = useIsShown();
  return PANELS.find((one) => one.place.at === 'cover' && one.name === wanted && isThere(one));
}

/** Places a covering panel, such as the diagnosis, beside the rest of the page at its full height. */
export function WithCover({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const cover = useCover();
  const sizes = useDefaultLayout({
    id: cover === undefined ? 'uncovered' : 'covered',
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  return (
    <Group {...sizes} className={styles.group}>
      <Panel id="page" minSize={480}>
        {children}
      </Panel>
      {cover && <Separator className={styles.upright} aria-label={t('app.resizeInspector')} />}
      {cover && (
        <Panel id="cover" defaultSize={380} minSize={260} maxSize={620} {...FIXED}>
          <div className={styles.panel}>
            <PanelPane panel={cover} />
          </div>
        </Panel>
      )}
    </Group>
  );
}

/**
 * Lays out three columns: the node list, the selected view, and the inspector above the redis-cli
 * console. A covering panel hides the third column.
 */
export function Columns({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const open = useLayout((layout) => layout.openDocks);
  const isCovered = useCover() !== undefined;
  const hasList = !isPresenting && open.includes('nodes');
  const hasSide = !isPresenting && !isCovered && open.length > 0;
  const id = `columns${hasSide ? (hasList ? '' : '-side') : hasList ? '-list' : '-alone'}`;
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
          <Dock open={open} />
        </Panel>
      )}
    </Group>
  );
}

/** The open panels of the right-hand column, with draggable separators between them. */
function Dock({ open }: { readonly open: readonly DockName[] }) {
  const t = useT();
  const sizes = useDefaultLayout({
    id: 'side',
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  const docked = PANELS.flatMap((panel) =>
    panel.place.at === 'right' && open.includes(panel.place.dock)
      ? [{ panel, ...panel.place }]
      : [],
  );
  return (
    <Group {...sizes} orientation="vertical" className={styles.group}>
      {docked.map(({ panel, size, resize }, place) => (
        <Fragment key={panel.name}>
          {resize && place > 0 && <Separator className={styles.level} aria-label={resize(t)} />}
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
