/** Separates the lists in one text. A list has each node once, and only one line with the flag `myself`. */
import type { NodeLine } from './NodeLine.ts';

export class ListSplitter {
  #current: NodeLine[] = [];
  readonly lists: NodeLine[][] = [this.#current];
  /** The position in the current list of each node ID, and of `myself`. */
  #positions = new Map<string, number>();
  #lastGap = 0;

  add(node: NodeLine, followsGap: boolean): void {
    if (followsGap) this.#lastGap = this.#current.length;
    const repeated = Math.max(...keysOf(node).map((key) => this.#positions.get(key) ?? -1));
    // The next list may begin with nodes that this one lacks, so it begins at the last gap.
    if (repeated >= 0) this.#cutAt(this.#lastGap > repeated ? this.#lastGap : this.#current.length);
    this.#append(node);
  }

  #cutAt(position: number): void {
    const moved = this.#current.splice(position);
    this.#current = [];
    this.#positions = new Map();
    this.#lastGap = 0;
    this.lists.push(this.#current);
    for (const node of moved) this.#append(node);
  }

  #append(node: NodeLine): void {
    for (const key of keysOf(node)) this.#positions.set(key, this.#current.length);
    this.#current.push(node);
  }
}

function keysOf({ id, flags }: NodeLine): readonly string[] {
  return flags.has('myself') ? [id, 'myself'] : [id];
}
