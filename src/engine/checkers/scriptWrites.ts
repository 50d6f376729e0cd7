/** A script's writes are known only when it has run: the ledger takes them together, like those of a transaction. */
import { runsScript, type Call, type CommandSpec } from '../server/CommandSpec.ts';
import { notePlace } from './placedWrites.ts';

/** Hook: a command is over; it has not been answered or passed on yet. */
export function noteScriptWrites(call: Call, spec: CommandSpec): void {
  const { server, client } = call;
  if (!runsScript(spec) || client.kind !== 'normal' || client.blocked !== null) return;
  const { unwatched } = server.scripting;
  server.scripting.unwatched = null;
  if (unwatched !== null && unwatched.firstKey !== null)
    notePlace(call, unwatched.firstKey, unwatched.writes);
}
