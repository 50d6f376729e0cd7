/**
 * Two socket.io servers share a stream. A broadcast from one must reach the other's client exactly
 * once.
 */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { createAdapter } from '@socket.io/redis-streams-adapter';
import { Server } from 'socket.io';
import { io } from 'socket.io-client';
import { expect, vi } from 'vitest';
import { POLLING, TAG, type Program, type Site } from './Program.ts';

async function serve(site: Site): Promise<{ server: Server; port: number }> {
  const http = createServer();
  const adapter = createAdapter(site.connect(), { streamName: `${TAG}socket.io` });
  const server = new Server(http, { adapter });
  await once(http.listen(0, '127.0.0.1'), 'listening');
  return { server, port: (http.address() as AddressInfo).port };
}

export const socketIo: Program = {
  name: 'socket.io with its streams adapter',
  async run(site) {
    const [one, other] = [await serve(site), await serve(site)];
    const visitor = io(`http://127.0.0.1:${other.port}`, { transports: ['websocket'] });
    const received: string[] = [];
    visitor.on('news', (text: string) => received.push(text));
    const broadcast = async (text: string): Promise<void> => {
      one.server.emit('news', text);
      await vi.waitFor(() => expect(received).toContain(text), POLLING);
    };
    // The other server misses broadcasts sent before it starts reading.
    await vi.waitFor(
      () => expect(one.server.emit('news', 'hello') && received).toContain('hello'),
      POLLING,
    );
    await broadcast('before');
    await site.masterDies();
    await broadcast('meanwhile');
    await broadcast('after');
    visitor.close();
    await Promise.all([one.server.close(), other.server.close()]);
    return received.filter((text) => text !== 'hello');
  },
  expected: ['before', 'meanwhile', 'after'],
};
