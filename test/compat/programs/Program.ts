/** A third-party library that is used as its manual describes while its master is killed. */
import type { Cluster, Redis } from 'ioredis';

export type Client = Redis | Cluster;

/** A hash tag for every key, which puts all keys on the first master of a Cluster (slot 3300). */
export const TAG = '{b}';

export const POLLING = { timeout: 90_000, interval: 50 };

/** A program's interface to the servers, which may be real or simulated. */
export interface Site {
  /** Opens a connection that discovers the master and waits for it indefinitely. */
  readonly connect: (protocol?: 2 | 3) => Client;
  /**
   * Signals that the master may be killed, and resolves when it has been. Its replica has all
   * earlier writes.
   */
  readonly masterDies: () => Promise<void>;
}

export interface Program {
  readonly name: string;
  /** Whether the library needs a single master, and so runs only in Sentinel mode. */
  readonly needsSentinels?: true;
  /** Exercises the library, calls `masterDies` once, and returns the observed results. */
  run(site: Site): Promise<unknown>;
  /** The expected result on both real and simulated servers. */
  readonly expected: unknown;
}

/** Maps a promise to `granted` if it resolves and to `refused` if it rejects. */
export function outcomeOf(promise: Promise<unknown>): Promise<'granted' | 'refused'> {
  return promise.then(
    () => 'granted',
    () => 'refused',
  );
}
