import { useEffect } from 'react';
import { watchSymptoms } from '../store/headline/watchSymptoms.ts';
import { watchResilience } from '../store/headline/resilienceCheck.ts';
import { followScenario } from './startup/followScenario.ts';
import { useSession, useWorkspace } from '../store/session/context.ts';

/**
 * Renders nothing. While mounted, it starts a diagnosis when the simulated clients show symptoms,
 * starts the automatic check for single points of failure, and applies the scenario's properties.
 */
export function ImpactMonitor(): null {
  const session = useSession();
  const workspace = useWorkspace();
  useEffect(() => watchSymptoms(session), [session]);
  useEffect(() => watchResilience(session), [session]);
  useEffect(() => followScenario(workspace), [workspace]);
  return null;
}
