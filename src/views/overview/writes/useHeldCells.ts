import { useEffect, useState, type RefObject } from 'react';
import { runStore } from '../../../store/run.ts';
import { shareUnchanged } from '../../../store/shareUnchanged.ts';
import { holdCells, type HeldCells } from './holdCells.ts';

/** The last writes of the followed shard, which stand still while the user points at `area`. */
export function useHeldCells(area: RefObject<HTMLElement | null>): HeldCells | null {
  const [shown, setShown] = useState<HeldCells | null>(null);
  useEffect(() => {
    let held: HeldCells | null = null;
    const update = (): void => {
      const { summary, transport } = runStore.getState();
      if (summary?.lastWrites === undefined) return;
      const isPointedAt =
        area.current?.matches(':focus-visible') === true ||
        (area.current?.matches(':hover') === true && matchMedia('(hover: hover)').matches);
      const viewing = { nowMs: performance.now(), isPlaying: transport.playing, isPointedAt };
      const next = holdCells(held, summary.lastWrites, viewing);
      const writes = shareUnchanged(held?.writes, next.writes) ?? next.writes;
      const isSame = writes === held?.writes && next.isSampled === held.isSampled;
      held = { ...next, writes };
      if (!isSame) setShown(held);
    };
    update();
    return runStore.subscribe(({ summary, transport }, before) => {
      if (summary !== before.summary || transport.playing !== before.transport.playing) update();
    });
  }, [area]);
  return shown;
}
