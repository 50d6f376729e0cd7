import { ChevronLeft, X } from 'lucide-react';
import { Activity, useEffect, useRef, type RefObject } from 'react';
import { useT } from '../../views/shared/language/useT.ts';
import { openNodePanel, setDockOpen, useLayout, layoutStore } from '../../store/layout.ts';
import { isClusterRun } from '../../store/run.ts';
import { useSelection } from '../../store/selection.ts';
import { Button } from '../../ui/Button.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { LargeColumn } from '../../views/sidePanel/inspector/lazyColumn.ts';
import { panel as inspector } from '../../views/sidePanel/inspector/panel.tsx';
import { useIsLargeCluster } from '../../views/shared/largeCluster/useIsLargeCluster.ts';
import { panel as shards } from '../../views/sidePanel/nodes/panel.tsx';
import { Boundary, OverlayBoundary } from '../notices/Boundary.tsx';
import styles from './NodePanel.module.css';
import { PanelPane } from './PanelPane.tsx';
import { SeenBy } from '../layouts/SeenBy.tsx';
import { panel as settings } from '../../views/sidePanel/settings/panel.tsx';
import { DEPLOYMENT_BUTTON } from '../../views/topbar/DeploymentMenu.tsx';
import { TRAFFIC_BUTTON } from '../../views/shared/controls/useTrafficButton.ts';
import { panel as traffic } from '../../views/sidePanel/traffic/panel.tsx';
import { useRun } from '../../store/session/context.ts';

const PANEL_ID = 'node-panel';
/** Selects the button whose menu opens the node list. It takes the focus when the panel closes. */
const MORE_VIEWS_BUTTON = '[data-views] > button';

/** The panes that are not about nodes, with the selector of the button that opens each. */
const OTHER_PANES = {
  list: null,
  inspector: null,
  settings: { panel: settings, title: 'settings.tab', opener: DEPLOYMENT_BUTTON },
  traffic: { panel: traffic, title: 'clients.tab', opener: TRAFFIC_BUTTON },
} as const;

/** Closes the panel if it is on screen, and returns whether it was. */
export function closeNodePanel(): boolean {
  const panel = document.getElementById(PANEL_ID);
  if (panel === null) return false;
  const opener = OTHER_PANES[layoutStore.getState().nodePane]?.opener ?? MORE_VIEWS_BUTTON;
  if (panel.contains(document.activeElement)) document.querySelector<HTMLElement>(opener)?.focus();
  setDockOpen('nodes', false);
  return true;
}

/** The desktop's side panel. It shows the node list, a node's inspector, the clients or the settings. */
export function NodePanel() {
  const t = useT();
  const hasNode = useSelection((selection) => selection.node !== null);
  const isInspecting = useLayout((layout) => layout.nodePane === 'inspector') && hasNode;
  const other = useLayout((layout) => OTHER_PANES[layout.nodePane]);
  const shown = isInspecting ? inspector : other?.panel;
  const isLarge = useIsLargeCluster();
  const isCluster = useRun(isClusterRun);
  const panel = useRef<HTMLDivElement>(null);
  const noteFocus = useFocusAcrossPanes(panel, isInspecting);
  return (
    <div
      ref={panel}
      id={PANEL_ID}
      className={styles.panel}
      tabIndex={-1}
      onClickCapture={noteFocus}
    >
      <div className={styles.bar}>
        {isInspecting ? (
          <Button
            look="quiet"
            className={styles.back}
            data-back
            onClick={() => openNodePanel('list')}
          >
            <ChevronLeft size={16} aria-hidden />
            {t('app.allNodes')}
          </Button>
        ) : (
          <h2 className={styles.title}>{t(other?.title ?? 'shards.tab')}</h2>
        )}
        <OverlayBoundary>{other === null && <SeenBy />}</OverlayBoundary>
        <IconButton
          label={t('app.closePanel')}
          keys="Esc"
          icon={<X size={16} />}
          onClick={closeNodePanel}
        />
      </div>
      {/* The hidden list keeps its search text, and does no work. */}
      <Activity mode={shown ? 'hidden' : 'visible'}>
        <div className={styles.list} data-large={isLarge || undefined}>
          <nav aria-label={t('shards.tab')}>
            <PanelPane panel={shards} />
          </nav>
          {isLarge && isCluster && (
            <Boundary>
              <LargeColumn />
            </Boundary>
          )}
        </div>
      </Activity>
      {shown && (
        <div className={styles.inspector}>
          <PanelPane key={shown.name} panel={shown} />
        </div>
      )}
    </div>
  );
}

/**
 * A row of the list and the back button both hide themselves. After a click on either, this hook
 * moves the focus to the control that leads back.
 *
 * @returns the handler for clicks in the panel
 */
function useFocusAcrossPanes(
  panel: RefObject<HTMLElement | null>,
  isInspecting: boolean,
): (event: { readonly target: EventTarget }) => void {
  const clicked = useRef<EventTarget | null>(null);
  useEffect(() => {
    const isHidden =
      clicked.current instanceof Element && clicked.current.getClientRects().length === 0;
    clicked.current = null;
    const wanted = isInspecting ? '[data-back]' : 'nav [aria-pressed="true"], nav input';
    if (isHidden) panel.current?.querySelector<HTMLElement>(wanted)?.focus();
  }, [panel, isInspecting]);
  return ({ target }) => void (clicked.current = target);
}
