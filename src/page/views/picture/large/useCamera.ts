import { useCallback, useEffect, useMemo, useState, type RefObject } from 'react';
import {
  bounded,
  bringIntoView,
  WHOLE,
  zoomAt,
  type Camera,
} from '../../../charts/large/camera.ts';
import type { LargeLayout } from '../../../charts/large/largeLayout.ts';
import { EMBEDDING } from '../../../store/embedding.ts';
import { selectionStore } from '../../../store/selection.ts';
import { useSession } from '../../../store/session/context.ts';

export type MoveCamera = (move: (camera: Camera) => Camera) => void;

/** The wheel distance in px that doubles the zoom, and the px equivalent of one wheel line. */
const DOUBLE_PX = 240;
const LINE_PX = 40;
/** Zoom multiplier for a touchpad pinch, which arrives as Ctrl+wheel events with small steps. */
const PINCH_GAIN = 3;

/** Manages a large cluster's camera. The wheel zooms, and the selection is always kept in view. */
export function useCamera(
  layout: LargeLayout,
  field: RefObject<HTMLElement | null>,
): readonly [Camera, MoveCamera] {
  const session = useSession();
  const [wanted, setWanted] = useState(WHOLE);
  const move = useCallback<MoveCamera>(
    (to) => setWanted((previous) => to(bounded(layout, previous))),
    [layout],
  );
  useEffect(() => {
    const element = field.current;
    const onWheel = (event: WheelEvent): void => {
      // When the page is embedded in another page, let the wheel scroll that page, and zoom only
      // with Ctrl.
      if (element === null || (EMBEDDING !== null && !event.ctrlKey)) return;
      event.preventDefault();
      const { left, top } = element.getBoundingClientRect();
      const turn = event.deltaY * (event.deltaMode === 0 ? 1 : LINE_PX);
      const factor = 2 ** ((-turn * (event.ctrlKey ? PINCH_GAIN : 1)) / DOUBLE_PX);
      const at = { x: event.clientX - left, y: event.clientY - top };
      move((camera) => zoomAt(layout, camera, at, factor));
    };
    element?.addEventListener('wheel', onWheel, { passive: false });
    const stop = selectionStore.subscribe(session, ({ node }, previous) => {
      if (node !== null && node !== previous.node) move((now) => bringIntoView(layout, now, node));
    });
    return () => {
      element?.removeEventListener('wheel', onWheel);
      stop();
    };
  }, [session, field, layout, move]);
  return [useMemo(() => bounded(layout, wanted), [layout, wanted]), move];
}
