import { useMemo } from 'react';
import type { Room } from '../../../charts/cards/layoutCards.ts';
import type { Arranged, Shapes } from './arrangeCards.ts';

/** Lays the cards out again only when their shape or the room changes, and not for a new figure. */
export function useArranged(
  shapes: Shapes | null,
  room: Room | null,
  arrange: (shapes: Shapes, room: Room) => Arranged | null,
): Arranged | null {
  const text = shapes?.plain.bands.length ? JSON.stringify(shapes) : '';
  return useMemo(() => {
    if (text === '' || room === null) return null;
    const wanted = JSON.parse(text) as Shapes;
    const arranged = arrange(wanted, room);
    if (!wanted.plain.hasConsole || (arranged !== null && hasRoomForKeys(arranged, room)))
      return arranged;
    // The console gives way to the nodes' cards.
    return arrange({ ...wanted, plain: { ...wanted.plain, hasConsole: false } }, room);
  }, [text, room, arrange]);
}

function hasRoomForKeys({ layout: { cards, height, fontPx } }: Arranged, room: Room): boolean {
  return height * fontPx <= room.heightPx + 1 && cards.some(({ lines }) => lines > 0);
}
