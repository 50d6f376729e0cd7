/** Redlock 4 ships no type declarations. */
declare module 'redlock' {
  interface Lock {
    extend(ms: number): Promise<Lock>;
    unlock(): Promise<void>;
  }

  class Redlock {
    constructor(clients: readonly object[], options: { retryCount: number });
    lock(resource: string, ms: number): Promise<Lock>;
  }
  export = Redlock;
}
