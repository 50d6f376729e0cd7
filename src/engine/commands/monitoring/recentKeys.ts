/**
 * The first keys of a server's latest commands, for who asks which keys are hot. Redis itself knows that under an LFU
 * policy only, and nothing of the server reads this. It is state, so that it is there at any moment that one goes to.
 */
import { ownCopy } from '../../../base/ownCopy.ts';
import { keyPositions } from '../../server/commandKeys.ts';
import type { Call, CommandSpec } from '../../server/CommandSpec.ts';
import type { MonitoringSlice } from './MonitoringState.ts';

const COMMANDS_KEPT = 500;
/** Longer keys are known by their beginning: a key may have 512 MB. */
const KEY_BYTES_MAX = 1024;

export function noteKey(monitoring: MonitoringSlice, key: string): void {
  const { recentKeys, recentAt } = monitoring;
  recentKeys[recentAt] = key.length <= KEY_BYTES_MAX ? key : ownCopy(key, 0, KEY_BYTES_MAX);
  monitoring.recentAt = recentAt === COMMANDS_KEPT - 1 ? 0 : recentAt + 1;
}

/** Scripts count by the commands that they call. */
export function noteFirstKey({ server, argv }: Call, spec: CommandSpec): void {
  if (spec.flags.includes('no_mandatory_keys')) return;
  const key = argv[keyPositions(spec, argv)[0] ?? -1];
  if (key !== undefined) noteKey(server.monitoring, key);
}
