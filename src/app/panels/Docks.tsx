/**
 * The side panel on the right of the desktop layout. It is initially closed, and its open state and
 * sizes are stored in the browser.
 */
import { Fragment, useEffect, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { useT } from '../../i18n/useT.ts';
import { openNodePanel, useLayout, type DockName } from '../../store/layout.ts';
import { onNodeClick } from '../../store/selection.ts';
import type { Panel as PanelSpec } from '../../views/shared/panels/Panel.ts';
import styles from '../layouts/DesktopLayout.module.css';
import { NodePanel } from './NodePanel.tsx';
import { PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';
import { panelStorage } from './panelStorage.ts';
import { useIsShown } from './shownPanels.ts';

/** The IDs under which the browser stores the widths, and the side panel's default width in px. */
const WIDTHS = {
  closed: { group: 'uncovered', page: 'page', side: 'cover', defaultPx: 0 },
  cover: { group: 'covered', page: 'page', side: 'cover', defaultPx: 400 },
  docks: { group: 'columns-side', page: 'centre', side: 'side', defaultPx: 376 },
} as const;

/** Returns the open covering panel, such as the diagnosis, if it applies to the run. */
export function useCover(): PanelSpec | undefined {
  const wanted = useLayout((layout) => layout.cover);
  const isThere = useIsShown();
  return PANELS.find((one) => one.place.at === 'cover' && one.name === wanted && isThere(one));
}

/**
 * Places the side panel beside the rest of the page, at its full height. It holds either a covering
 * panel or the open docks.
 */
export function WithSidePanel({ children }: { readonly children: ReactNode }) {
  const t = useT();
  const cover = useCover();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const open = useLayout((layout) => layout.openDocks);
  const content = cover ? 'cover' : open.length > 0 && !isPresenting ? 'docks' : 'closed';
  const { group, page, side, defaultPx } = WIDTHS[content];
  const sizes = useDefaultLayout({
    id: group,
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  useEffect(
    () => (isPresenting ? undefined : onNodeClick(() => openNodePanel('inspector'))),
    [isPresenting],
  );
  return (
    <Group {...sizes} className={styles.group}>
      <Panel id={page} minSize={480}>
        {children}
      </Panel>
      {content !== 'closed' && (
        <>
          <Separator className={styles.upright} aria-label={t('app.resizeSidePanel')} />
          <Panel
            key={side}
            id={side}
            defaultSize={defaultPx}
            minSize={300}
            maxSize={620}
            groupResizeBehavior="preserve-pixel-size"
          >
            {cover ? (
              <div className={styles.panel}>
                <PanelPane panel={cover} />
              </div>
            ) : (
              <Docks open={open} />
            )}
          </Panel>
        </>
      )}
    </Group>
  );
}

/** The panels of the open docks, with draggable separators between them. */
function Docks({ open }: { readonly open: readonly DockName[] }) {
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
              {panel.name === 'inspector' ? <NodePanel /> : <PanelPane panel={panel} />}
            </div>
          </Panel>
        </Fragment>
      ))}
    </Group>
  );
}
