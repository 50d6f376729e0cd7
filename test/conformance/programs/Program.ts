/** A library that people run on Redis, used as its manual says, while its master dies. */
import type { Cluster, Redis } from 'ioredis';

export type Client = Redis | Cluster;

/** Stands in every key, so that in a Cluster all are the first master's: its slot is 3300. */
export const TAG = '{b}';

export const PATIENCE = { timeout: 90_000, interval: 50 };

/** What a program has of the servers, which are real or simulated. */
export interface Site {
  /** A new connection that finds the master by itself, and waits for it however long it takes. */
  readonly connect: (protocol?: 2 | 3) => Client;
  /** Says that the master may die. Resolves when it has; its replica has all that was written until then. */
  readonly masterDies: () => Promise<void>;
}

export interface Program {
  readonly name: string;
  /** The library needs one master. */
  readonly needsSentinels?: true;
  /** Calls `masterDies` once. @returns what it has seen */
  run(site: Site): Promise<unknown>;
  /** On real servers and on simulated ones. */
  readonly expected: unknown;
}

/** The outcome of a promise, as a word. */
export function fate(promise: Promise<unknown>): Promise<'granted' | 'refused'> {
  return promise.then(
    () => 'granted',
    () => 'refused',
  );
}
