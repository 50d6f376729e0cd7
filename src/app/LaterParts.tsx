import { useEffect } from 'react';
import { fetchLazyParts, lazyComponent } from '../ui/lazy.tsx';
import { OverlayBoundary } from './Boundary.tsx';
import { PANELS } from './panels.ts';

const PartitionDialog = lazyComponent(() =>
  import('../views/faults/PartitionDialog.tsx').then((part) => part.PartitionDialog),
);
const SetupDialog = lazyComponent(() =>
  import('../views/setup/SetupDialog.tsx').then((part) => part.SetupDialog),
);
const ShareDialog = lazyComponent(() =>
  import('../views/share/ShareDialog.tsx').then((part) => part.ShareDialog),
);
const HelpDialog = lazyComponent(() =>
  import('../views/help/HelpDialog.tsx').then((part) => part.HelpDialog),
);
const Start = lazyComponent(() => import('./Start.tsx').then((part) => part.Start));
const RunsPage = lazyComponent(() =>
  import('../views/runs/RunsPage.tsx').then((part) => part.RunsPage),
);
const Compare = lazyComponent(() => import('./Compare.tsx').then((part) => part.Compare));
const FidelityDialog = lazyComponent(() =>
  import('../views/accuracy/FidelityDialog.tsx').then((part) => part.FidelityDialog),
);
const Palette = lazyComponent(() => import('./Palette.tsx').then((part) => part.Palette));
const ImpactMonitor = lazyComponent(() =>
  import('./ImpactMonitor.ts').then((part) => part.ImpactMonitor),
);
const SeekProgress = lazyComponent(() =>
  import('./SeekProgress.tsx').then((part) => part.SeekProgress),
);
const Notices = lazyComponent(() => import('./Notices.tsx').then((part) => part.Notices));

/**
 * Lazy-loaded dialogs and toasts. Mounting this also fetches the panels that are not visible yet
 * (see their `panel.tsx`).
 */
export function LaterParts({ isNarrow }: { readonly isNarrow: boolean }) {
  useEffect(fetchLazyParts, []);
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
      <OverlayBoundary dialog="compare">
        <Compare />
      </OverlayBoundary>
      <OverlayBoundary dialog="accuracy">
        <FidelityDialog />
      </OverlayBoundary>
      <OverlayBoundary dialog="palette">
        <Palette />
      </OverlayBoundary>
      <OverlayBoundary>
        <ImpactMonitor />
      </OverlayBoundary>
      <OverlayBoundary>
        <SeekProgress />
      </OverlayBoundary>
      <OverlayBoundary>
        <Notices />
      </OverlayBoundary>
    </>
  );
}
