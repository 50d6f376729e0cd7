import { useMemo } from 'react';
import type { Room } from '../../../charts/lanes/layoutLanes.ts';
import { arrangeAll, type Arranged, type Shapes } from './arrangeCards.ts';

/** Lays the picture out again only when its shape or the room changes, and not for a new figure. */
export function useArranged(shapes: Shapes | null, room: Room | null): Arranged | null {
  const text = shapes?.plain.bands.length ? JSON.stringify(shapes) : '';
  return useMemo(() => {
    if (text === '' || room === null) return null;
    return arrangeAll(JSON.parse(text) as Shapes, room);
  }, [text, room]);
}
