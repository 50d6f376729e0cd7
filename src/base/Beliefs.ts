/**
 * Every node's view of every other node, as stored in a frame. A cell is a `Belief` plus a bit for
 * the state of the link.
 *
 * A small run stores the full matrix, one byte per cell and one row per observer. A large run
 * stores only the cells that differ from "healthy and connected": first `HEAD` words per observer,
 * which give the offset and length of its list, then the lists. Nodes with the same view share a
 * list, so the size grows with the amount of disagreement and not with the square of the node
 * count.
 */
export type Beliefs = Uint8Array | Uint16Array;

/**
 * The default cell value, meaning healthy and connected. The sparse lists omit cells with this
 * value.
 */
export const TRUSTED = 9;
export const UNKNOWN = 0;

/**
 * A list entry is one 16-bit word: the subject's index above the four bits of the cell. Lists are
 * sorted.
 */
export const CELL_BITS = 4;
const CELL_MASK = 15;

/**
 * Header words per observer: the low and high halves of its list's offset, and the list's length.
 */
export const HEAD = 3;
/**
 * Special value of the list length. It marks a process that has exited and therefore has no view
 * of other nodes.
 */
export const NO_LIST = 0xffff;

/** Returns the observer's view of the subject. A node has no cell for itself. */
export function beliefAt(
  beliefs: Beliefs,
  nodeCount: number,
  observer: number,
  subject: number,
): number {
  if (beliefs instanceof Uint8Array) return beliefs[observer * nodeCount + subject] ?? UNKNOWN;
  const length = beliefs[observer * HEAD + 2] ?? NO_LIST;
  if (length === NO_LIST || subject === observer) return UNKNOWN;
  let low = startOf(beliefs, observer);
  for (let high = low + length; low < high;) {
    const middle = (low + high) >> 1;
    const word = beliefs[middle] as number;
    if (word >> CELL_BITS === subject) return word & CELL_MASK;
    if (word >> CELL_BITS < subject) low = middle + 1;
    else high = middle;
  }
  return TRUSTED;
}

/** Returns the offset of an observer's list. */
export function startOf(words: Uint16Array, observer: number): number {
  return (words[observer * HEAD] ?? 0) + ((words[observer * HEAD + 1] ?? 0) << 16);
}
