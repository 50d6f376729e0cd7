import { useEffect } from 'react';
import { canOpenStart, useLayout } from '../../store/layout.ts';
import { SavedRunsDialog } from '../../views/dialogs/savedRuns/SavedRunsDialog.tsx';
import { startAutosave } from '../../views/dialogs/savedRuns/saveOpenRun.ts';
import { isBuiltInRun } from './builtInRuns.ts';
import { useWorkspace } from '../../store/session/context.ts';

/** The dialog of saved runs. While this component is mounted, the open run is saved automatically. */
export function SavedRuns() {
  const workspace = useWorkspace();
  useEffect(
    () => (canOpenStart(workspace.session) ? startAutosave(workspace, isBuiltInRun) : undefined),
    [workspace],
  );
  return useLayout((layout) => layout.dialog === 'savedRuns') && <SavedRunsDialog />;
}
