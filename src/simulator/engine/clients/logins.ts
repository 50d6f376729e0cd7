/**
 * The credentials of the simulated clients, consoles and `redis-cli --cluster`. As in a real
 * application, there is one pair for the data nodes and one for the Sentinels. They come from the
 * setup, so clients do not learn a password that a command sets during the run.
 */
import { sha256 } from '../../../model/base/sha256.ts';
import { isSentinel } from '../../../model/protocol/deployment.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import { authArguments, chooseCredentials, type Credentials } from '../acl/Credentials.ts';
import type { AclUser } from '../acl/AclUser.ts';
import { userWithDigest } from '../acl/login.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { openConnection, queueLogin } from '../connections/connections.ts';
import { nodeAt } from '../connections/endpoints.ts';
import type { World } from '../kernel/World.ts';
import { asCommand } from '../server/dispatch/Command.ts';
import type { ServerState } from '../server/ServerState.ts';
import { serverType } from '../server/profile.ts';
import { consoleProcess, currentInstance, withInstance } from './instances.ts';
import { configText } from '../server/config/config.ts';
import { launchOf } from '../kernel/Launch.ts';

/** Credentials for each kind of node; null if clients do not log in to that kind. */
export interface Logins {
  readonly servers: Credentials | null;
  readonly sentinels: Credentials | null;
}

declare module './ClientsState.ts' {
  interface ClientsState {
    readonly logins: Logins;
  }
}

/**
 * Chooses the credentials for a setup. If the nodes' configurations differ, the credentials come
 * from the first node that requires a login.
 */
export function loginsOf({ config, processes, server }: RunSetup): Logins {
  let servers: Credentials | null = null;
  let sentinels: Credentials | null = null;
  for (const process of processes) {
    const type = serverType(server, process.kind);
    if (isSentinel(process)) sentinels ??= chooseCredentials(type, process.config ?? {});
    else servers ??= chooseCredentials(type, { ...config, ...process.config });
  }
  return { servers, sentinels };
}

/**
 * Opens a connection from the simulated clients to an endpoint. Its first command is AUTH if the
 * deployment requires a login.
 */
export function connectClient(
  world: World,
  use: number,
  owner: number,
  endpoint: number,
  instance = currentInstance(world),
): Connection {
  const caller = use === ConnUse.console ? consoleProcess(world) : undefined;
  const conn = withInstance(world, instance, () =>
    openConnection(world, world.clients, use, owner, endpoint, world.nowUs, caller),
  );
  const credentials = credentialsFor(world, nodeAt(world, endpoint));
  if (credentials !== null) queueLogin(conn, asCommand(['AUTH', ...authArguments(credentials)]));
  return conn;
}

/** The credentials for each table of users, which a server replaces whenever a password changes. */
const presentCredentials = new WeakMap<object, Credentials | null>();

/** A setup gives the clients their passwords. For a server that it lacks, they use the present one. */
export function credentialsFor(world: World, node: number): Credentials | null {
  if (launchOf(world, node) === undefined)
    return world.clients.logins[isSentinel(world.processes[node]) ? 'sentinels' : 'servers'];
  const server = world.servers[node];
  if (!server || (server.acl.isFree && !server.needsLogin)) return null;
  const users = server.acl.shared;
  if (!presentCredentials.has(users)) {
    const requirepass = configText(server, 'requirepass');
    const directives = { ...world.shared.processes[node]?.config, requirepass };
    presentCredentials.set(users, chooseCredentials(server, directives, [...users.values()]));
  }
  return presentCredentials.get(users) ?? null;
}

/** Whether a data node would reply NOAUTH to a new connection from the simulated clients. */
export function rejectsClients(world: World, server: ServerState): boolean {
  return server.needsLogin && loginAt(world, server) === null;
}

/** The digest of each password, because the availability observer checks the login very often. */
const digests = new WeakMap<Credentials, string>();

/** The user as which the simulated clients would log in, or null if they cannot or do not. */
export function loginAt(world: World, server: ServerState): AclUser | null {
  const credentials = credentialsFor(world, server.process);
  if (credentials === null) return null;
  if (!digests.has(credentials)) digests.set(credentials, sha256(credentials.password));
  return userWithDigest(server, credentials.user, digests.get(credentials) as string);
}
