/** Redlock 4 brings no types. */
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
