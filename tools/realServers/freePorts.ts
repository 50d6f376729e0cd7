/** Finds consecutive free ports whose cluster bus ports, 10000 higher, are also free. */
import { createServer } from 'node:net';

const FIRST = 13_000;
const ROWS = 190;
const ROW_PORTS = 10;
const BUS_OFFSET = 10_000;

/** @param count 1..10 */
export async function freePorts(count: number): Promise<number> {
  const start = Math.floor(Math.random() * ROWS);
  for (let row = 0; row < ROWS; row++) {
    const first = FIRST + ((start + row) % ROWS) * ROW_PORTS;
    const ports = Array.from({ length: count }, (_, at) => first + at);
    const wanted = ports.flatMap((port) => [port, port + BUS_OFFSET]);
    const free = await Promise.all(wanted.map(isFree));
    if (free.every(Boolean)) return first;
  }
  throw new Error(`found no ${count} consecutive free ports starting at ${FIRST}`);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createServer();
    probe.once('error', () => resolve(false));
    probe.listen(port, '127.0.0.1', () => probe.close(() => resolve(true)));
  });
}
