/** Finds consecutive free ports whose cluster bus ports, 10000 higher, are also free. */
import { createServer, type Server } from 'node:net';

const FIRST = 12_000;
const ROWS = 300;
const ROW_PORTS = 10;
const BUS_OFFSET = 10_000;
/** A process keeps only its latest reservations, so that a long experiment cannot use up the rows. */
const RESERVATIONS_MAX = 40;

/**
 * A row's ports look free before its servers start and while they are killed. Listening on one more
 * port, below `FIRST`, therefore reserves the row against concurrent tests.
 */
const reservations: Server[] = [];

/** @param count 1..10 */
export async function freePorts(count: number): Promise<number> {
  const start = Math.floor(Math.random() * ROWS);
  for (let tried = 0; tried < ROWS; tried++) {
    const row = (start + tried) % ROWS;
    const reservation = await holdPort(FIRST - ROWS + row);
    if (reservation === null) continue;
    if (reservations.push(reservation) > RESERVATIONS_MAX) reservations.shift()?.close();
    const first = FIRST + row * ROW_PORTS;
    if ((await areFree(first, count)) && (await areFree(first + BUS_OFFSET, count))) return first;
  }
  throw new Error(`found no ${count} consecutive free ports starting at ${FIRST}`);
}

/** Listens on a port without keeping the process alive. Returns null if the port is in use. */
export function holdPort(port: number): Promise<Server | null> {
  return new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(null));
    server.listen(port, '127.0.0.1', () => resolve(server.unref()));
  });
}

export async function areFree(first: number, count: number): Promise<boolean> {
  for (let port = first; port < first + count; port++) {
    const probe = await holdPort(port);
    if (probe === null) return false;
    await new Promise((resolve) => probe.close(resolve));
  }
  return true;
}
