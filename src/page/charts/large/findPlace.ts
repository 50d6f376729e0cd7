/**
 * Finds a node among places that are sorted by node index. A removed node has no place, so a node's
 * position in the list may be lower than its index.
 */
export function findPlace<Place extends { readonly index: number }>(
  places: readonly Place[],
  node: number,
): Place | undefined {
  let at = Math.min(node, places.length - 1);
  while ((places[at]?.index ?? node) > node) at--;
  return places[at]?.index === node ? places[at] : undefined;
}
