import { useEffect, type RefObject } from 'react';
import { formatClock } from '../../../model/base/formatTime.ts';
import { cursorStore } from '../../store/time/cursor.ts';
import { traceStore } from '../../store/trace.ts';
import { useRunWords } from './useRunWords.ts';
import { useSession } from '../../store/session/context.ts';

/** The distance between the pointer and the tooltip. */
const GAP_PX = 12;

/**
 * Shows the time under the pointer, the full labels of the bars there, and the event that began the
 * top one. It writes to the DOM, because the mouse moves far more often than React should render.
 */
export function useTooltip(
  surface: RefObject<HTMLElement | null>,
  tip: RefObject<HTMLElement | null>,
): void {
  const session = useSession();
  const { textOf } = useRunWords();
  useEffect(() => {
    const element = surface.current;
    const box = tip.current;
    if (element === null || box === null) return undefined;
    const onMove = ({ clientX, clientY, buttons }: PointerEvent): void => {
      const bars = document
        .elementsFromPoint(clientX, clientY)
        .flatMap((one) =>
          one instanceof HTMLElement && element.contains(one) ? [one.dataset] : [],
        );
      const event = traceStore
        .get(session)
        .list.bySeq(Number(bars.find(({ bar }) => bar)?.['seq']));
      const lines = [...bars.flatMap((bar) => bar['tip'] ?? []), ...(event ? [textOf(event)] : [])];
      const { hoverAtUs } = cursorStore.get(session);
      const text = hoverAtUs === null || buttons !== 0 ? [] : [formatClock(hoverAtUs), ...lines];
      place(box, text.length > 1 ? text.join('\n') : '', clientX, clientY);
    };
    const listening = new AbortController();
    const options = { signal: listening.signal };
    element.addEventListener('pointermove', onMove, options);
    for (const type of ['pointerleave', 'pointerdown', 'wheel'])
      element.addEventListener(type, () => place(box, '', 0, 0), { ...options, passive: true });
    return () => listening.abort();
  }, [session, surface, tip, textOf]);
}

/** Places the tooltip above the pointer, on the side of the window that has more space. */
function place(box: HTMLElement, text: string, x: number, y: number): void {
  const left = x > innerWidth / 2 ? `calc(${x - GAP_PX}px - 100%)` : `${x + GAP_PX}px`;
  box.hidden = text === '';
  box.textContent = text;
  box.style.translate = `${left} calc(${y - GAP_PX}px - 100%)`;
}
