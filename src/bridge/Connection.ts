/**
 * One real connection of a program to a node: its bytes go into the world as inputs, what the world sends
 * back goes out. Both ways the slower side is waited for, so nothing piles up here: the world keeps what the
 * program does not take, where it counts as the node's output.
 */
import type { Socket } from 'node:net';
import { TAKEN_BYTES_STEP, type OutsideEvent } from '../protocol/Outside.ts';
import type { OutsideInput } from '../protocol/WorldInput.ts';

/** Bytes that are handed over before the kernel has taken earlier ones. */
const WRITTEN_BYTES_MAX = 1_048_576;
/** Small pieces are written as one. */
const JOINED_BYTES_MAX = 131_072;

export class Connection {
  private readonly socket: Socket;
  private readonly conn: number;
  private readonly give: (input: OutsideInput) => void;
  private queue: string[] = [];
  private queuedBytes = 0;
  /** Bytes from the world that it does not know to be taken. */
  private unreportedBytes = 0;
  /** The world has closed its end; nothing is told to it any more. */
  private isOver = false;
  private endsWith: 'end' | 'reset' | null = null;

  constructor(socket: Socket, conn: number, give: (input: OutsideInput) => void, gone: () => void) {
    this.socket = socket;
    this.conn = conn;
    this.give = give;
    socket.on('data', (bytes: Buffer) => this.onData(bytes));
    socket.on('end', () => this.reportClose('end'));
    socket.on('drain', () => this.flush());
    // A reset or a broken pipe: `close` follows.
    socket.on('error', () => {});
    socket.on('close', () => {
      this.reportClose('gone');
      this.isOver = true;
      gone();
    });
  }

  /** Takes an event of the world; `flush` then writes what it brought. */
  receive(event: OutsideEvent): void {
    switch (event.kind) {
      case 'data':
        for (const piece of event.pieces) {
          this.queue.push(piece);
          this.queuedBytes += piece.length;
          this.unreportedBytes += piece.length;
        }
        return;
      case 'full':
        if (event.isFull) this.socket.pause();
        else this.socket.resume();
        return;
      case 'end':
        this.isOver = true;
        this.endsWith = 'end';
        return;
      case 'reset':
        this.isOver = true;
        this.endsWith = 'reset';
        return;
    }
  }

  /** Writes what the kernel takes, and tells the world how much that was. */
  flush(): void {
    const { socket } = this;
    if (socket.destroyed) return;
    while (this.queue.length > 0 && socket.writableLength < WRITTEN_BYTES_MAX) {
      const bytes = this.takeQueued();
      this.queuedBytes -= bytes.length;
      socket.write(bytes, 'latin1');
    }
    if (this.queue.length === 0 && this.endsWith !== null) return this.finish();
    if (!this.isOver) this.reportTaken();
  }

  /** Its world is gone, and is told nothing. */
  destroy(): void {
    this.isOver = true;
    this.socket.destroy();
  }

  /** Broken on the way, as by a proxy. @returns false: it was gone already */
  reset(): boolean {
    if (this.isOver || this.socket.destroyed) return false;
    this.reportClose('gone');
    this.isOver = true;
    this.socket.resetAndDestroy();
    return true;
  }

  private onData(bytes: Buffer): void {
    if (this.isOver) return;
    this.give({ type: 'outside.data', conn: this.conn, bytes: bytes.toString('latin1') });
  }

  private reportClose(how: 'end' | 'gone'): void {
    if (!this.isOver) this.give({ type: 'outside.close', conn: this.conn, how });
  }

  private reportTaken(): void {
    const bytes = this.unreportedBytes - this.queuedBytes - this.socket.writableLength;
    if (bytes < TAKEN_BYTES_STEP) return;
    this.unreportedBytes -= bytes;
    this.give({ type: 'outside.taken', conn: this.conn, bytes });
  }

  private takeQueued(): string {
    const { queue } = this;
    let bytes = 0;
    let count = 0;
    for (const piece of queue) {
      bytes += piece.length;
      count++;
      if (bytes >= JOINED_BYTES_MAX) break;
    }
    return (count === queue.length ? queue.splice(0) : queue.splice(0, count)).join('');
  }

  /** Ends like a server's close(2): what was written still travels; unread bytes make it a reset. */
  private finish(): void {
    const { socket } = this;
    if (this.endsWith === 'reset' && socket.writableLength === 0) socket.resetAndDestroy();
    else socket.end(() => socket.destroy());
    this.endsWith = null;
  }
}
