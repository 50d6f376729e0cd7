/**
 * The hook by which clients report what they wrote and read: the acknowledged-write ledger listens (`engine/ledger`).
 *
 * A write's identity is its number, carried by its value. The observer changes nothing that clients do.
 */
import type { World } from '../kernel/World.ts';

/** `unheard`: no answer will come; it may have been applied all the same. */
export type ReplayEnd = 'acked' | 'refused' | 'unheard';

export interface WriteObserver {
  /** The client has +OK for write number `write` to `key:<key>`. */
  readonly acked: (world: World, write: number, key: number) => void;
  /** It will not be acknowledged, although it may have been executed. */
  readonly abandoned: (world: World, write: number) => void;
  /** The oldest write that a read of this key may see if it starts now: a write's number; 0 = any. */
  readonly expected: (world: World, key: number) => number;
  /** How the command under way of recorded connection `client` ended. */
  readonly replayed: (world: World, client: number, end: ReplayEnd) => void;
  /** How the command under way at a console ended. */
  readonly typed: (world: World, console: number, end: ReplayEnd) => void;
  /** A program outside was sent `pieces`, behind `before` earlier bytes of its connection. */
  readonly heard: (world: World, conn: number, before: number, pieces: readonly string[]) => void;
  /** The connection of a program outside is gone. */
  readonly hungUp: (world: World, conn: number) => void;
  /** A read that started when `expected` was due returned this value. */
  readonly read: (world: World, key: number, expected: number, value: string | null) => void;
}

/** The observer in force; `observeWrites` replaces it once, when the engine is assembled. */
export const writeObserver: { current: WriteObserver } = {
  current: {
    acked: () => undefined,
    abandoned: () => undefined,
    expected: () => 0,
    replayed: () => undefined,
    typed: () => undefined,
    heard: () => undefined,
    hungUp: () => undefined,
    read: () => undefined,
  },
};

export function observeWrites(observer: WriteObserver): void {
  writeObserver.current = observer;
}
