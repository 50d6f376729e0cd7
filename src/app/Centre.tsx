import { useT } from '../i18n/useT.ts';
import { showCentreTab, useLayout } from '../store/layout.ts';
import { TabPanes } from '../ui/TabPanes.tsx';
import { FaultPalette } from '../views/faults/FaultPalette.tsx';
import { StoryLine } from '../views/story/StoryLine.tsx';
import { Boundary, OverlayBoundary } from './Boundary.tsx';
import { asTab } from './PanelPane.tsx';
import { CENTRE_PANELS } from './panels.ts';
import { SeenBy } from './SeenBy.tsx';
import { useIsShown } from './shownPanels.ts';

/** The large view in the middle, one of several, between the story and the fault palette. */
export function Centre() {
  const t = useT();
  const tab = useLayout((layout) => layout.centreTab);
  const isThere = useIsShown();
  const panes = CENTRE_PANELS.flatMap(({ panel }) => (isThere(panel) ? [asTab(panel, t)] : []));
  return (
    <TabPanes
      label={t('app.centre')}
      value={panes.find((pane) => pane.name === tab)?.name ?? 'stage'}
      onChange={showCentreTab}
      panes={panes}
      extra={
        <OverlayBoundary>
          <SeenBy />
        </OverlayBoundary>
      }
      top={
        <Boundary>
          <StoryLine />
        </Boundary>
      }
      foot={
        <Boundary>
          <FaultPalette />
        </Boundary>
      }
    />
  );
}
