/**
 * The start sheet, which lists lessons and scenarios. While this component is mounted, the open run
 * is saved automatically.
 */
import { useEffect } from 'react';
import { canOpenStart, useLayout } from '../store/layout.ts';
import { keepOpenRuns } from '../views/start/keepOpenRun.ts';
import { StartSheet } from '../views/start/StartSheet.tsx';
import { isOffered, offeredRuns } from './offeredRuns.ts';

export function Start({ isNarrow }: { readonly isNarrow: boolean }) {
  const isOpen = useLayout((layout) => layout.dialog === 'start');
  useEffect(() => (canOpenStart() ? keepOpenRuns(isOffered) : undefined), []);
  return isOpen ? <StartSheet offered={offeredRuns} isNarrow={isNarrow} /> : null;
}
