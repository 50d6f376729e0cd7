import type { ComponentType } from 'react';
import { useStore } from 'zustand';
import { encodingQuestionStore } from '../files/project/encodingQuestion.ts';
import { useLayout, type DialogName } from '../store/layout.ts';
import { useProposal } from '../store/partitionProposal.ts';
import { lazyComponent } from '../ui/lazy.tsx';
import { OverlayBoundary } from './notices/Boundary.tsx';
import { PANELS } from './panels/panels.ts';
import { useRun } from '../store/session/context.ts';

const DIALOGS = [
  lazyDialog('partition', () =>
    import('../views/picture/faults/PartitionDialog.tsx').then((part) => part.PartitionDialog),
  ),
  lazyDialog('upgrade', () =>
    import('../views/picture/faults/UpgradeDialog.tsx').then((part) => part.UpgradeDialog),
  ),
  lazyDialog('giveSlots', () =>
    import('../views/picture/build/GiveSlotsDialog.tsx').then((part) => part.GiveSlotsDialog),
  ),
  lazyDialog('setup', () =>
    import('../views/dialogs/setup/SetupDialog.tsx').then((part) => part.SetupDialog),
  ),
  lazyDialog('share', () =>
    import('../views/dialogs/share/ShareDialog.tsx').then((part) => part.ShareDialog),
  ),
  lazyDialog('learn', () => import('./scenarios/Learn.tsx').then((part) => part.Learn)),
  lazyDialog('test', () =>
    import('../views/whatIf/test/TestPage.tsx').then((part) => part.TestPage),
  ),
  lazyDialog('runs', () =>
    import('../views/whatIf/manyRuns/RunsPage.tsx').then((part) => part.RunsPage),
  ),
  lazyDialog('compare', () => import('./Compare.tsx').then((part) => part.Compare)),
  lazyDialog('assignment', () =>
    import('../views/learn/homework/AssignmentPage.tsx').then((part) => part.AssignmentPage),
  ),
  lazyDialog('classTable', () =>
    import('../views/learn/homework/ClassPage.tsx').then((part) => part.ClassPage),
  ),
  lazyDialog('accuracy', () =>
    import('../views/dialogs/accuracy/FidelityDialog.tsx').then((part) => part.FidelityDialog),
  ),
  lazyDialog('legend', () =>
    import('../views/picture/legend/Legend.tsx').then((part) => part.Legend),
  ),
  lazyDialog('palette', () => import('./keyboard/Palette.tsx').then((part) => part.Palette)),
];
const HelpDialog = lazyComponent(
  () => import('../views/dialogs/help/HelpDialog.tsx').then((part) => part.HelpDialog),
  whileOpen('help'),
);
const SavedRuns = lazyComponent(
  () => import('./scenarios/SavedRuns.tsx').then((part) => part.SavedRuns),
  // This component also saves the run, so it is needed as soon as the user has changed the run.
  function useIsNeeded() {
    const isOpen = useLayout(({ dialog }) => dialog === 'savedRuns' || dialog === 'learn');
    return useRun(({ branches }) => branches.some(({ inputs }) => inputs.length > 0)) || isOpen;
  },
);
const ImpactMonitor = lazyComponent(() =>
  import('./ImpactMonitor.ts').then((part) => part.ImpactMonitor),
);
const SeekProgress = lazyComponent(() =>
  import('./notices/SeekProgress.tsx').then((part) => part.SeekProgress),
);
const PartitionProposal = lazyComponent(
  () =>
    import('../views/picture/faults/PartitionProposal.tsx').then((part) => part.PartitionProposal),
  function useIsNeeded() {
    return useProposal() !== null;
  },
);
const EncodingDialog = lazyComponent(
  () => import('../views/dialogs/archive/EncodingDialog.tsx').then((part) => part.EncodingDialog),
  function useIsNeeded() {
    return useStore(encodingQuestionStore) !== null;
  },
);
const Notices = lazyComponent(() => import('./notices/Notices.tsx').then((part) => part.Notices));

/** Creates a dialog that is fetched when it opens, unless it has been prefetched by then. */
function lazyDialog(name: DialogName, load: () => Promise<ComponentType>) {
  return { name, Dialog: lazyComponent(load, whileOpen(name)) };
}

function whileOpen(name: DialogName): () => boolean {
  return function useIsOpen() {
    return useLayout((layout) => layout.dialog === name);
  };
}

/** Lazy-loaded dialogs and toasts. */
export function LaterParts() {
  return (
    <>
      {DIALOGS.map(({ name, Dialog }) => (
        <OverlayBoundary key={name} dialog={name}>
          <Dialog />
        </OverlayBoundary>
      ))}
      <OverlayBoundary dialog="help">
        <HelpDialog panels={PANELS} />
      </OverlayBoundary>
      <OverlayBoundary dialog="savedRuns">
        <SavedRuns />
      </OverlayBoundary>
      <OverlayBoundary>
        <ImpactMonitor />
      </OverlayBoundary>
      <OverlayBoundary>
        <SeekProgress />
      </OverlayBoundary>
      <OverlayBoundary>
        <PartitionProposal />
      </OverlayBoundary>
      <OverlayBoundary>
        <EncodingDialog />
      </OverlayBoundary>
      <OverlayBoundary>
        <Notices />
      </OverlayBoundary>
    </>
  );
}
