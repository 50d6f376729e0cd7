import { isRecord } from '../base/isRecord.ts';
import type { Engine } from '../engine/Engine.ts';
import type { CommandHelp } from '../protocol/CommandHelp.ts';
import { SERVER_NAMES, type ServerName } from '../protocol/servers/serverNames.ts';

/**
 * Answers `console.commands`.
 *
 * @param own the run's server, for a payload that names none
 */
export function listCommands(
  { observers }: Engine,
  payload: unknown,
  own: ServerName | undefined,
): readonly CommandHelp[] {
  const given = isRecord(payload) ? payload : {};
  const server = SERVER_NAMES.find((name) => name === given['server']) ?? own;
  return observers.commandHelp(server, given['isSentinel'] === true ? 'sentinel' : 'server');
}
