import { formatClock } from '../../../../model/base/formatTime.ts';
import { serverVersion } from '../../../../model/formats/settings/serverFacts.ts';
import { serversInUse } from '../../../store/nodeServers.ts';
import { runClock } from '../../../store/time/runClock.ts';
import type { T } from '../language/useT.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** Returns the line with which an export names the simulated server, the seed and the time. */
export function describeSimulation(session: RunSession, t: T): string {
  const run = session.state;
  return t('picture.simulated', {
    server: serversInUse(run).map(serverVersion).join(' / '),
    seed: run.setup?.seed ?? 0,
    at: formatClock(runClock(session).nowUs),
  });
}
