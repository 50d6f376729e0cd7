/**
 * Software prefetching for a busy server. With hundreds of clients and thousands of keys, little of a
 * request's data is in the CPU caches, and each read waits for the previous one. The requests of one
 * event loop iteration are independent, so a short loop over all of them lets the CPU fetch their data
 * in parallel. Longer loops would not overlap, which is why each kind of data has its own loop.
 *
 * The values are discarded, so this has no effect on a run.
 */
import { SOCKETLESS_MESSAGE } from '../../kernel/Process.ts';
import { NONE, SOCKET_FIELDS, SocketField, type Network } from '../../network/Network.ts';
import type { RequestPayload } from '../clients/clients.ts';
import { SocketRole } from '../Extension.ts';
import type { ServerState } from '../ServerState.ts';
import type { Command } from './Command.ts';

/** Fewer requests than this gain nothing. */
const REQUESTS_MIN = 4;
/** The data of more requests than this would leave the caches before it is used. */
const REQUESTS_MAX = 256;

/** Scratch space for the key numbers of one batch. */
const keys = new Int32Array(REQUESTS_MAX);
/** Receives the prefetched values, so that the compiler does not remove the reads. */
const sink = new Int32Array(1);

/** Prefetches the client and the first key of the request on each of these sockets. */
export function prefetchRequests(
  net: Network,
  server: ServerState,
  sockets: readonly number[],
): void {
  const end = Math.min(sockets.length, REQUESTS_MAX);
  if (end < REQUESTS_MIN || server.clients.size < REQUESTS_MIN) return;
  for (let at = 0; at < end; at++) prefetchClient(net, server, sockets[at] as number);
  let count = 0;
  for (let at = 0; at < end; at++) {
    const key = firstCommandOn(net, sockets[at] as number)?.keyNumber;
    if (key !== undefined) keys[count++] = key;
  }
  prefetchKeys(server, count);
}

/** Prefetches the keys of a replica's queued commands. */
export function prefetchCommands(server: ServerState, commands: readonly Command[]): void {
  const end = Math.min(commands.length, REQUESTS_MAX);
  if (end < REQUESTS_MIN) return;
  let count = 0;
  for (let at = 0; at < end; at++) {
    const key = commands[at]?.keyNumber;
    if (key !== undefined) keys[count++] = key;
  }
  prefetchKeys(server, count);
}

/** @returns `NONE` if the socket does not belong to a client */
function clientField({ words }: Network, socket: number, field: number): number {
  if (socket >= SOCKETLESS_MESSAGE) return NONE;
  const row = socket * SOCKET_FIELDS;
  return words[row + SocketField.role] === SocketRole.client
    ? (words[row + field] as number)
    : NONE;
}

/** Reads fields that are spread over the client's cache lines. */
function prefetchClient(net: Network, server: ServerState, socket: number): void {
  const client = server.clients.get(clientField(net, socket, SocketField.ref));
  if (client === undefined) return;
  const { queue, outputBytes, commandsTotal, writeOffset } = client;
  sink[0] = client.socket ^ queue.length ^ outputBytes ^ commandsTotal ^ writeOffset;
}

/** A real client's segment has no list of commands. */
function firstCommandOn(net: Network, socket: number): Command | undefined {
  const seg = clientField(net, socket, SocketField.recvHead);
  if (seg === NONE) return undefined;
  return (net.segPayload[seg] as Partial<RequestPayload> | null | undefined)?.commands?.[0];
}

/** The workload uses only database 0. */
function prefetchKeys({ keyspace }: ServerState, count: number): void {
  const db = keyspace.databases[0];
  if (db !== undefined)
    for (let at = 0; at < count; at++) sink[0] = db.prefetchNumbered(keys[at] as number);
}
