/**
 * Neighbouring ports for a world that was given none, which no other such world takes while it lives.
 *
 * A dead node's port is closed, so listening cannot be what keeps it. Each block of ports has one more port elsewhere,
 * and who listens at that one has the block. All lie below the ports that systems give to outgoing connections: one of
 * those could take a dead node's port, too.
 */
import { randomInt } from 'node:crypto';
import { createServer, type Server } from 'node:net';
import { PortRefused } from './Doors.ts';

const FIRST_PORT = 27_100;
const BLOCK_PORTS = 10;
const BLOCKS = 480;
const FIRST_GUARD = 32_000;
/** Behind the nodes', for those that come back at another port. */
const SPARE_PORTS = 2;

export interface PortBlock {
  readonly first: number;
  close(): void;
}

/**
 * Lets `open` try blocks until it finds all its ports free. The block is the caller's to close.
 *
 * @param open rejects with `PortRefused` where another program has one of them, and leaves nothing open then
 */
export async function inFreeBlock<T>(
  ports: number,
  open: (first: number) => Promise<T>,
): Promise<readonly [T, PortBlock]> {
  const blocks = Math.ceil((ports + SPARE_PORTS) / BLOCK_PORTS);
  const places = BLOCKS - blocks + 1;
  // Not the same as last time: clients of a world that has ended may still be looking for it.
  const start = randomInt(places);
  for (let tried = 0; tried < places; tried++) {
    const block = await takeBlocks((start + tried) % places, blocks);
    if (block === null) continue;
    try {
      return [await open(block.first), block];
    } catch (thrown) {
      block.close();
      if (!(thrown instanceof PortRefused) || !thrown.isInUse) throw thrown;
    }
  }
  const last = FIRST_PORT + BLOCKS * BLOCK_PORTS - 1;
  throw new Error(`no ${ports} neighbouring ports are free from ${FIRST_PORT} to ${last}`);
}

/** Null: another world has one of them. */
async function takeBlocks(at: number, count: number): Promise<PortBlock | null> {
  const guards: Server[] = [];
  const close = (): void => guards.forEach((guard) => guard.close());
  try {
    while (guards.length < count) guards.push(await listen(FIRST_GUARD + at + guards.length));
  } catch (thrown) {
    close();
    if ((thrown as NodeJS.ErrnoException).code === 'EADDRINUSE') return null;
    throw thrown;
  }
  return { first: FIRST_PORT + at * BLOCK_PORTS, close };
}

function listen(port: number): Promise<Server> {
  const guard = createServer((socket) => socket.destroy());
  return new Promise((resolve, reject) => {
    guard.on('error', reject);
    guard.listen({ host: '127.0.0.1', port, exclusive: true }, () => resolve(guard.unref()));
  });
}
