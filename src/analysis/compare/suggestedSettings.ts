import { modeOf } from '../../formats/settings/withTopology.ts';
import { hasPods, supervisionOf } from '../../formats/setup/supervisionOf.ts';
import { CLIENT_LIBRARIES, type RunSetup } from '../../protocol/RunSetup.ts';
import { SERVER_NAMES } from '../../protocol/servers/serverNames.ts';
import { SUPERVISORS } from '../../protocol/supervisor/Supervision.ts';

const TIMEOUTS_MS = ['500', '2000', '5000', '15000'];

/** The settings that the menus of Compare offer for a deployment, each with its values. */
export function suggestedSettings(setup: RunSetup): Readonly<Record<string, readonly string[]>> {
  const mode = modeOf(setup);
  return {
    server: SERVER_NAMES,
    ...(mode === 'cluster' && { 'cluster-node-timeout': TIMEOUTS_MS, masters: ['3', '5'] }),
    ...(mode === 'sentinel' && { 'down-after-milliseconds': TIMEOUTS_MS, sentinels: ['3', '5'] }),
    replicas: ['0', '1', '2'],
    'min-replicas-to-write': ['0', '1'],
    appendonly: ['no', 'yes'],
    supervisor: SUPERVISORS,
    ...(hasPods(supervisionOf(setup).supervisor) && { volume: ['persistent', 'ephemeral'] }),
    readiness: ['ping', 'sync'],
    ...(mode !== 'replication' && { 'pre-stop': ['none', 'failover'] }),
    ...(setup.workload.clients > 0 && { WAIT: ['1 500'], library: CLIENT_LIBRARIES }),
  };
}
