/**
 * The users of a server and its log of refusals.
 *
 * Source: redis 7.0.15, acl.c, Users, DefaultUser, ACLLog.
 */
import { must } from '../../base/assert.ts';
import type { ServerState } from '../server/ServerState.ts';
import { DEFAULT_NAME, DEFAULT_USER, mayDoAll, type AclUser } from './AclUser.ts';

export type Users = ReadonlyMap<string, AclUser>;

export type Reason = 'command' | 'key' | 'channel' | 'auth';

/** Refusals of the same kind within a minute of each other. */
export interface LogEntry {
  readonly count: number;
  readonly reason: Reason;
  readonly context: 'toplevel' | 'multi' | 'lua';
  /** The command, key or channel; of a failed login, the command's name as it was sent. */
  readonly object: string;
  readonly username: string;
  /** Time of the latest, Unix ms. */
  readonly atMs: number;
  /** The client that had it, as CLIENT LIST prints it. */
  readonly client: string;
}

export interface AclState {
  /** By name. Never changed in place: copies of the world share them. */
  shared: Users;
  /** Every user may do everything, so no rights need to be checked. */
  isFree: boolean;
  /** Newest first. */
  log: readonly LogEntry[];
  /** The password that `requirepass` gave the default user last. */
  requirePass: string;
}

declare module '../server/ServerState.ts' {
  interface ServerSlices {
    acl: AclState;
  }
}

const FIRST_USERS: Users = new Map([[DEFAULT_NAME, DEFAULT_USER]]);

export function createAcl(): AclState {
  return { shared: FIRST_USERS, isFree: true, log: [], requirePass: '' };
}

export function defaultUser({ acl }: ServerState): AclUser {
  return must(acl.shared.get(DEFAULT_NAME), 'the default user cannot be removed');
}

/** The only way to change them: what others know of the users follows. */
export function setUsers(server: ServerState, users: Users): void {
  server.acl.shared = users;
  server.acl.isFree = [...users.values()].every(mayDoAll);
  const { isOn, needsNoPassword } = defaultUser(server);
  server.needsLogin = !(isOn && needsNoPassword);
}

export function setUser(server: ServerState, user: AclUser): void {
  setUsers(server, new Map(server.acl.shared).set(user.name, user));
}

/** In the order of their names, byte by byte. */
export function usersInOrder({ acl }: ServerState): readonly AclUser[] {
  return [...acl.shared.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}
