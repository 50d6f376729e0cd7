/** Combines the migrating and importing marks that the nodes of a cluster report about themselves. */
import type { NodeLine, ListedOpenSlot } from './NodeLine.ts';

/**
 * Gives each node the marks that it has reported. A later report replaces an earlier one, and a mark
 * is out of date if the node has gained or lost the slot since.
 */
export function withReportedMarks(
  nodes: readonly NodeLine[],
  reports: readonly (readonly NodeLine[])[],
): readonly NodeLine[] {
  const marks = new Map<string, readonly ListedOpenSlot[]>();
  const byId = new Map(nodes.map((node) => [node.id, node]));
  for (const lines of reports) {
    for (const { id } of lines) marks.set(id, []);
    for (const own of lines) {
      const current = own.open.filter(
        ({ slot }) => ownsSlot(own, slot) === ownsSlot(byId.get(own.id) ?? own, slot),
      );
      marks.set(own.id, [...(marks.get(own.id) ?? []), ...current]);
    }
  }
  const marked = nodes.map((node) => ({ ...node, open: marks.get(node.id) ?? node.open }));
  return marked.map((node) => {
    const named = node.open.map((mark) => ({ ...mark, peer: mark.peer || peerOf(mark, marked) }));
    const open = [...new Map(named.map((mark) => [`${mark.way} ${mark.slot}`, mark])).values()];
    return { ...node, open };
  });
}

/** Finds the node with the opposite mark or, for an importing slot, the slot's owner. */
function peerOf({ slot, way }: ListedOpenSlot, nodes: readonly NodeLine[]): string {
  const peer =
    nodes.find(({ open }) => open.some((other) => other.slot === slot && other.way !== way)) ??
    nodes.find((node) => way === 'importing' && ownsSlot(node, slot));
  return peer?.id ?? '';
}

function ownsSlot({ slots }: NodeLine, slot: number): boolean {
  return slots.some(([first, last]) => first <= slot && slot <= last);
}

/**
 * Adds the other mark of each migration to a master that has not described itself.
 *
 * @param reporting the IDs of the nodes whose marks are known
 */
export function withImpliedMarks(
  nodes: readonly NodeLine[],
  reporting: ReadonlySet<string>,
): readonly NodeLine[] {
  const marks = nodes.flatMap(({ id, open }) => open.map((mark) => ({ ...mark, id })));
  return nodes.map((node) => {
    if (reporting.has(node.id) || node.master !== null || node.open.length > 0) return node;
    // Only the owner of a slot can mark it as migrating, and only another master as importing.
    const open = marks
      .filter(
        ({ peer, slot, way }) => peer === node.id && ownsSlot(node, slot) === (way === 'importing'),
      )
      .map(({ slot, way, id }): ListedOpenSlot => ({
        slot,
        way: way === 'migrating' ? 'importing' : 'migrating',
        peer: id,
      }));
    return open.length === 0 ? node : { ...node, open };
  });
}
