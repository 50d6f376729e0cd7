/**
 * Clients that send RESP commands to a running simulation from outside, as an application would,
 * while simulated time advances.
 */
import type { LiveWorld } from '../../src/host/live/LiveWorld.ts';

/** A decoded RESP reply. An error reply is represented as an `Error`. */
export type Reply = string | number | null | Error | readonly Reply[];

interface Connection {
  received: string;
  readonly listeners: ((reply: Reply) => void)[];
}

/** The maximum interval between deliveries of replies, in simulated µs. */
const STEP_US = 100_000;
const REPLY_MS = 2;
const TIMEOUT_MS = 150;

export class ExternalClients {
  private readonly live: LiveWorld;
  private readonly password: string | null;
  private readonly connections = new Map<number, Connection>();
  private opened = 0;

  constructor(live: LiveWorld, password: string | null) {
    this.live = live;
    this.password = password;
  }

  /** Sends a pipeline on a new connection. `onReply` may be called much later, or never. */
  send(
    node: number,
    commands: readonly (readonly string[])[],
    onReply: (reply: Reply, index: number) => void,
  ): void {
    const conn = ++this.opened;
    const login = this.password === null ? [] : [['AUTH', this.password]];
    const listeners = [
      ...login.map(() => (): void => undefined),
      ...commands.map((_, index) => (reply: Reply) => onReply(reply, index)),
    ];
    this.connections.set(conn, { received: '', listeners });
    this.live.give({ type: 'outside.open', conn, node, caller: `127.0.0.1:${20_000 + conn}` });
    const bytes = [...login, ...commands].map(encode).join('');
    this.live.give({ type: 'outside.data', conn, bytes });
  }

  /**
   * Returns the replies that arrive promptly. There are fewer replies than commands if the node is
   * down or unresponsive.
   */
  ask(node: number, ...commands: readonly (readonly string[])[]): readonly Reply[] {
    const replies: Reply[] = [];
    this.send(node, commands, (reply) => replies.push(reply));
    const conn = this.opened;
    for (let ms = 0; ms < TIMEOUT_MS && this.connections.has(conn); ms += REPLY_MS)
      this.wait(REPLY_MS);
    return [...replies];
  }

  wait(ms: number): void {
    this.waitUntil(this.live.nowUs + ms * 1_000);
  }

  waitUntil(untilUs: number): void {
    const { live } = this;
    while (live.nowUs < untilUs) {
      const stopUs = Math.min(untilUs, live.nowUs + STEP_US);
      while (!live.advance(stopUs, 1_000_000));
      for (const event of live.takeOutside())
        if (event.kind === 'data') this.receive(event.conn, event.pieces.join(''));
        else if (event.kind !== 'full') this.connections.delete(event.conn);
    }
  }

  private receive(conn: number, bytes: string): void {
    const connection = this.connections.get(conn);
    if (connection === undefined) return;
    const text = connection.received + bytes;
    let at = 0;
    for (let next = decode(text, at); next !== null; next = decode(text, at)) {
      connection.listeners.shift()?.(next.reply);
      at = next.end;
    }
    connection.received = text.slice(at);
    if (connection.listeners.length === 0) this.connections.delete(conn);
  }
}

function encode(argv: readonly string[]): string {
  return `*${argv.length}\r\n${argv.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;
}

/** Decodes one RESP reply. Returns null if the reply is not complete yet. */
function decode(text: string, from: number): { reply: Reply; end: number } | null {
  const lineEnd = text.indexOf('\r\n', from);
  if (lineEnd < 0) return null;
  const type = text[from];
  const line = text.slice(from + 1, lineEnd);
  let end = lineEnd + 2;
  if (type === '+') return { reply: line, end };
  if (type === '-') return { reply: new Error(line), end };
  const number = Number(line);
  if (type === ':' || number < 0) return { reply: type === ':' ? number : null, end };
  if (type === '$')
    return text.length < end + number + 2
      ? null
      : { reply: text.slice(end, end + number), end: end + number + 2 };
  const items: Reply[] = [];
  while (items.length < number) {
    const item = decode(text, end);
    if (item === null) return null;
    items.push(item.reply);
    end = item.end;
  }
  return { reply: items, end };
}
