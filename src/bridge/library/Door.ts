/** The way from the library to its world, which runs in the same process or in a child. */
export interface Door {
  readonly controlPort: number | null;
  readonly pageUrl: string | null;
  /** Words of the control port, as bytes. Resolves with what JSON would hold; rejects with a refusal's sentence. */
  order(words: readonly string[]): Promise<unknown>;
  /** @returns what gives the last report */
  close(): Promise<() => string>;
}
