/** Records the events that a real Sentinel publishes. */
import { connect, type Socket } from 'node:net';
import { replyEnd } from '../replies.ts';
import { encodeCommand } from '../RealServer.ts';

export class EventLog {
  readonly #socket: Socket;
  #bytes = '';

  constructor(port: number) {
    this.#socket = connect(port, '127.0.0.1');
    this.#socket.setEncoding('latin1');
    this.#socket.on('error', () => {});
    this.#socket.on('data', (data) => (this.#bytes += String(data)));
    this.#socket.write(encodeCommand(['PSUBSCRIBE', '*']));
  }

  /** Every message received, starting with the subscription confirmation. */
  received(): readonly string[] {
    return messagesIn(this.#bytes);
  }

  close(): void {
    this.#socket.destroy();
  }
}

/** Parses pub/sub messages and formats each as `event text`. */
export function messagesIn(bytes: string): readonly string[] {
  const messages: string[] = [];
  for (let at = 0, end = replyEnd(bytes, 0); end > 0; at = end, end = replyEnd(bytes, at)) {
    const words = bytes.slice(at, end).split('\r\n');
    messages.push(`${words[6]} ${words[8]}`);
  }
  return messages;
}
