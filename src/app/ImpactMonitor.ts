import { useEffect } from 'react';
import { watchSymptoms } from '../store/headline/watchSymptoms.ts';
import { watchResilience } from '../store/headline/resilienceCheck.ts';

/**
 * Renders nothing. While mounted, it starts a diagnosis when the simulated clients show symptoms,
 * and starts the automatic check for single points of failure.
 */
export function ImpactMonitor(): null {
  useEffect(watchSymptoms, []);
  useEffect(watchResilience, []);
  return null;
}
