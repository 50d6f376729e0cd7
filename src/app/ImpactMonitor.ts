import { useEffect } from 'react';
import { watchSymptoms } from '../store/story/watchSymptoms.ts';
import { watchSafety } from '../store/story/watchSafety.ts';

/** Renders nothing. While mounted, it monitors the open run for client impact. */
export function ImpactMonitor(): null {
  useEffect(watchSymptoms, []);
  useEffect(watchSafety, []);
  return null;
}
