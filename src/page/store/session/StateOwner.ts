/** The base of `RunSession` and `Workspace`: an owner of state that other modules define. */

/** Defines one piece of an owner's state. `scoped.ts` has the functions that create definitions. */
export interface OwnedPart<Owner, Value> {
  /** @param previous the value in the run that the owner has replaced, if that run had one */
  create(owner: Owner, previous?: Value): Value;
  /** Subscribes to whatever the value follows. The value already exists at that time. */
  start?: ((owner: Owner) => void) | undefined;
}

export class StateOwner {
  readonly #values = new Map<object, unknown>();
  readonly #disposal = new AbortController();

  /** Returns this owner's value of a part, which is created on first use. */
  valueOfPart<Value>(part: OwnedPart<this, Value>, previous?: Value): Value {
    if (!this.#values.has(part)) {
      this.#values.set(part, part.create(this, previous));
      part.start?.(this);
    }
    return this.#values.get(part) as Value;
  }

  /** Creates every part that another owner has, so that a part which records history misses nothing. */
  inherit(previous: this): void {
    for (const [part, value] of previous.#values)
      this.valueOfPart(part as OwnedPart<this, unknown>, value);
  }

  /** Registers the end of a subscription to something that outlasts this owner. */
  onDispose(end: () => void): void {
    if (this.#disposal.signal.aborted) end();
    else this.#disposal.signal.addEventListener('abort', () => end());
  }

  dispose(): void {
    this.#disposal.abort();
  }
}
