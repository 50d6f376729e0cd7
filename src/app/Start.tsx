/** The sheet of lessons and runs, with what the page offers; while it is there, the open run is kept. */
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
