/** The same picture for a room: every node where it was, its name, words and messages so large that the last row reads them. */
import { ringWidth, type StageLayout } from './stageLayout.ts';

/** From the last row, and from one's own chair while there is nothing else to read. */
export const WORD_SCALES = { room: 1.75, lesson: 1.3 } as const;
const LABEL_PX_MAX = 20;
/** Discs grow as far as their rings leave each other room, and no further. */
const DISCS = 1.25;

export function forRoom(layout: StageLayout, wordScale: number = WORD_SCALES.room): StageLayout {
  const growth = Math.max(1, Math.min(DISCS, roomToGrow(layout)));
  return {
    ...layout,
    places: layout.places.map((place) => ({ ...place, radius: place.radius * growth })),
    labelPx: Math.max(
      layout.labelPx,
      Math.min(LABEL_PX_MAX, Math.round(layout.labelPx * wordScale)),
    ),
    // Larger words take the room of both lines.
    labelLines: 1,
    wordScale,
  };
}

/** How much larger all could be before two of them touch. */
function roomToGrow({ places }: StageLayout): number {
  let least = Infinity;
  for (const [at, one] of places.entries())
    for (const two of places.slice(at + 1)) {
      const reach = one.radius + ringWidth(one.radius) + two.radius + ringWidth(two.radius);
      least = Math.min(least, Math.hypot(one.x - two.x, one.y - two.y) / reach);
    }
  return least * 0.95;
}
