/**
 * The start dialog, which lists lessons and scenarios. While this component is mounted, the open
 * run is saved automatically.
 */
import { useEffect } from 'react';
import { canOpenStart, useLayout } from '../../store/layout.ts';
import { startAutosave } from '../../views/dialogs/scenarios/saveOpenRun.ts';
import { StartSheet } from '../../views/dialogs/scenarios/StartSheet.tsx';
import { isBuiltInRun, builtInRuns } from './builtInRuns.ts';

export function Start({ isNarrow }: { readonly isNarrow: boolean }) {
  const isOpen = useLayout((layout) => layout.dialog === 'start');
  useEffect(() => (canOpenStart() ? startAutosave(isBuiltInRun) : undefined), []);
  return isOpen ? <StartSheet offered={builtInRuns} isNarrow={isNarrow} /> : null;
}
