/** Opens and closes the connections on which the program's clients send commands. */
import type { World } from '../kernel/World.ts';
import { applicationOf } from './ApplicationState.ts';
import { connectClient } from '../clients/logins.ts';
import { ConnUse, type Connection } from '../connections/Connection.ts';
import { type DownReason, endConnection, releaseConnection } from '../connections/connections.ts';
import { withInstance } from '../clients/instances.ts';
import { instanceOfProcess } from '../kernel/Process.ts';
import { dropKeptRoutes } from './keptRoutes.ts';
import type { Runner, ClientLinks, ClientLink } from './Runner.ts';

const DEFAULT_TIMEOUT_MS = 1_000;

export function commandTimeoutUs(world: World): number {
  return (world.clients.load.setup.timeoutMs ?? DEFAULT_TIMEOUT_MS) * 1000;
}

export function linksOf({ clients }: Runner, client: number): ClientLinks {
  const known = clients.get(client) ?? { links: [], lastLinks: new Map(), watchLinks: new Map() };
  clients.set(client, known);
  return known;
}

export function linkTo(world: World, runner: Runner, client: number, endpoint: number): ClientLink {
  const { links } = linksOf(runner, client);
  const known = links.find((link) => link.endpoint === endpoint);
  if (known !== undefined) return known;
  const conn = connectClient(world, ConnUse.application, 0, endpoint, runner.instance);
  const link = { endpoint, conn: conn.index, isCut: false };
  links.push(link);
  applicationOf(world).linkOwners.set(conn.index, { runner, client });
  return link;
}

export function connectionAt(world: World, index: number): Connection {
  return world.clients.conns[index] as Connection;
}

/** Closes a connection as a failure would, so that its commands fail. */
export function failConnection(world: World, index: number, reason: DownReason = 'closed'): void {
  const conn = connectionAt(world, index);
  withInstance(world, instanceOfProcess(conn.process), () =>
    endConnection(world, world.clients, conn, reason),
  );
}

export function closeClient(world: World, runner: Runner, client: number): void {
  for (const { conn } of runner.clients.get(client)?.links ?? []) {
    releaseConnection(world, world.clients, connectionAt(world, conn));
    applicationOf(world).linkOwners.delete(conn);
  }
  runner.clients.delete(client);
  dropKeptRoutes(world, runner.instance, (one) => one.client === client && !one.isSpare);
}
