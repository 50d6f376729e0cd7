/**
 * The side panel on the right of the desktop layout. It is initially closed, and its open state and
 * sizes are stored in the browser.
 */
import { createContext, use, useEffect, type ReactNode } from 'react';
import { Group, Panel, Separator, useDefaultLayout } from 'react-resizable-panels';
import { useT } from '../../views/shared/language/useT.ts';
import { openNodePanel, useLayout } from '../../store/layout.ts';
import { onNodeClick } from '../../store/selection.ts';
import type { Panel as PanelSpec } from '../../views/shared/panels/Panel.ts';
import styles from '../layouts/DesktopLayout.module.css';
import { NodePanel } from './NodePanel.tsx';
import { PanelPane } from './PanelPane.tsx';
import { PANELS } from './panels.ts';
import { panelStorage } from './panelStorage.ts';
import { useIsShown } from './shownPanels.ts';
import { useWorkspace } from '../../store/session/context.ts';

/** The IDs under which the browser stores the widths, and the side panel's default width in px. */
const WIDTHS = {
  closed: { group: 'uncovered', page: 'page', side: 'cover', defaultPx: 0 },
  cover: { group: 'covered', page: 'page', side: 'cover', defaultPx: 400 },
  docks: { group: 'columns-side', page: 'centre', side: 'side', defaultPx: 376 },
} as const;

/** Whether the workbench leaves no room for the side panel beside the selected view. */
export const SidePanelOverlaps = createContext(false);

/** Returns the open covering panel, such as the diagnosis, if it applies to the run. */
export function useCover(): PanelSpec | undefined {
  const wanted = useLayout((layout) => layout.cover);
  const isThere = useIsShown();
  return PANELS.find((one) => one.place.at === 'cover' && one.name === wanted && isThere(one));
}

/**
 * Places the side panel beside the rest of the page, at its full height. It holds either a covering
 * panel or the node panel.
 */
export function WithSidePanel({ children }: { readonly children: ReactNode }) {
  const workspace = useWorkspace();
  const t = useT();
  const isPresenting = useLayout((layout) => layout.isPresenting);
  const wanted = useSideContent();
  const content = use(SidePanelOverlaps) ? 'closed' : wanted;
  const { group, page, side, defaultPx } = WIDTHS[content];
  const sizes = useDefaultLayout({
    id: group,
    storage: panelStorage,
    onlySaveAfterUserInteractions: true,
  });
  useEffect(
    () => (isPresenting ? undefined : onNodeClick(workspace, () => openNodePanel('inspector'))),
    [workspace, isPresenting],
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
            <div className={styles.panel}>
              <SidePanel />
            </div>
          </Panel>
        </>
      )}
    </Group>
  );
}

/** Beside the workbench, the side panel covers a part of the selected view. */
export function UnderSidePanel({ children }: { readonly children: ReactNode }) {
  const isOpen = useSideContent() !== 'closed';
  return (
    <div className={styles.view}>
      {children}
      {use(SidePanelOverlaps) && isOpen && (
        <div className={styles.overlap}>
          <SidePanel />
        </div>
      )}
    </div>
  );
}

function useSideContent(): keyof typeof WIDTHS {
  const isDocked = useLayout(
    (layout) => layout.openDocks.includes('nodes') && !layout.isPresenting,
  );
  return useCover() ? 'cover' : isDocked ? 'docks' : 'closed';
}

function SidePanel() {
  const cover = useCover();
  return cover ? <PanelPane panel={cover} /> : <NodePanel />;
}
