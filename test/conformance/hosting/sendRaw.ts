import { connect } from 'node:net';
import type { RawRequest } from './generatedRequests.ts';

/** Sends a request to a port on loopback, and returns the bytes received until the connection closed. */
export function sendRaw(port: number, { text, abort }: RawRequest): Promise<string> {
  return new Promise((resolve, reject) => {
    let received = '';
    const socket = connect(port, '127.0.0.1', () => {
      socket.write(text, 'latin1', () => abort === 'afterRequest' && socket.resetAndDestroy());
    });
    socket.setEncoding('latin1').on('data', (piece: string) => {
      received += piece;
      if (abort === 'duringResponse') socket.resetAndDestroy();
      // The server keeps the connection open after a request for an upgrade.
      else if (/^HTTP\/1.1 (?!100)/m.test(received) && text.includes('Upgrade:')) socket.end();
    });
    socket.on('error', (problem: NodeJS.ErrnoException) => {
      if (problem.code === 'ECONNREFUSED') reject(problem);
    });
    socket.on('close', () => resolve(received));
  });
}
