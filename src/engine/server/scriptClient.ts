/** What the rest of a server knows of scripts: whose commands are a script's, and whether one is under way. */
import type { Client } from './Client.ts';
import type { ServerState } from './ServerState.ts';

/** The client that sends a script's commands. It has its caller's id and no connection, and never waits. */
export interface ScriptClient extends Client {
  /** Who runs the script. */
  readonly caller: Client;
  /** The keys that the script has declared. */
  readonly keys: readonly string[];
}

export function isScriptClient(client: Client): client is ScriptClient {
  return client.socket < 0 && 'caller' in client;
}

/** A script has begun in an earlier event and is not over: the data is half changed, and nobody else may touch it. */
export function isInsideYieldingLongCommand({ scripting }: Partial<ServerState>): boolean {
  return scripting !== undefined && scripting.running !== null;
}
