import { useLayoutEffect, useState, type RefObject } from 'react';
import type { Room } from '../../../charts/lanes/layoutLanes.ts';
import { shareUnchanged } from '../../../store/shareUnchanged.ts';

/** Returns the size and the type scale of an element, or null until it has been measured. */
export function useRoom(element: RefObject<HTMLElement | null>): Room | null {
  const [room, setRoom] = useState<Room | null>(null);
  useLayoutEffect(() => {
    const target = element.current;
    if (target === null) return undefined;
    const read = (): void => {
      const style = getComputedStyle(target);
      const next = {
        widthPx: target.clientWidth,
        heightPx: target.clientHeight,
        basePx: Number.parseFloat(style.fontSize),
        leastPx: Number.parseFloat(style.getPropertyValue('--text-small')),
      };
      setRoom((before) => (next.widthPx > 0 ? shareUnchanged(before, next) : null));
    };
    const observer = new ResizeObserver(read);
    observer.observe(target);
    read();
    return () => observer.disconnect();
  }, [element]);
  return room;
}
