import { useEffect } from 'react';
import { fetchLaterParts, later } from '../ui/later.tsx';
import { OverlayBoundary } from './Boundary.tsx';
import { PANELS } from './panels.ts';

const PartitionDialog = later(() =>
  import('../views/faults/PartitionDialog.tsx').then((part) => part.PartitionDialog),
);
const SetupDialog = later(() =>
  import('../views/setup/SetupDialog.tsx').then((part) => part.SetupDialog),
);
const ShareDialog = later(() =>
  import('../views/share/ShareDialog.tsx').then((part) => part.ShareDialog),
);
const HelpDialog = later(() =>
  import('../views/help/HelpDialog.tsx').then((part) => part.HelpDialog),
);
const Start = later(() => import('./Start.tsx').then((part) => part.Start));
const RunsPage = later(() => import('../views/runs/RunsPage.tsx').then((part) => part.RunsPage));
const TruthDialog = later(() =>
  import('../views/truth/TruthDialog.tsx').then((part) => part.TruthDialog),
);
const Palette = later(() => import('./Palette.tsx').then((part) => part.Palette));
const HarmWatch = later(() => import('./HarmWatch.ts').then((part) => part.HarmWatch));
const Notices = later(() => import('./Notices.tsx').then((part) => part.Notices));

/**
 * Lazy-loaded dialogs and toasts. Mounting this also fetches the panels that are not visible yet
 * (see their `panel.tsx`).
 */
export function LaterParts({ isNarrow }: { readonly isNarrow: boolean }) {
  useEffect(fetchLaterParts, []);
  return (
    <>
      <OverlayBoundary dialog="partition">
        <PartitionDialog />
      </OverlayBoundary>
      <OverlayBoundary dialog="setup">
        <SetupDialog />
      </OverlayBoundary>
      <OverlayBoundary dialog="share">
        <ShareDialog />
      </OverlayBoundary>
      <OverlayBoundary dialog="help">
        <HelpDialog panels={PANELS} />
      </OverlayBoundary>
      <OverlayBoundary dialog="start">
        <Start isNarrow={isNarrow} />
      </OverlayBoundary>
      <OverlayBoundary dialog="runs">
        <RunsPage />
      </OverlayBoundary>
      <OverlayBoundary dialog="truth">
        <TruthDialog />
      </OverlayBoundary>
      <OverlayBoundary dialog="palette">
        <Palette />
      </OverlayBoundary>
      <OverlayBoundary>
        <HarmWatch />
      </OverlayBoundary>
      <OverlayBoundary>
        <Notices isNarrow={isNarrow} />
      </OverlayBoundary>
    </>
  );
}
