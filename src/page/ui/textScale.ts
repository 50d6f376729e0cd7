import { useLayoutEffect, useState, type RefObject } from 'react';

/** The size of small text outside presentation mode. Canvases and diagrams are drawn for this size. */
export const SMALL_TEXT_PX = 13;

/**
 * Returns the factor by which presentation mode enlarges an element's text. A drawing with labels is
 * magnified by this factor as a whole, so that the labels keep their space.
 */
function textScaleOf(element: Element): number {
  const smallPx = Number.parseFloat(getComputedStyle(element).getPropertyValue('--text-small'));
  return smallPx > SMALL_TEXT_PX ? smallPx / SMALL_TEXT_PX : 1;
}

/** Returns the element's text scale, which is read again whenever the element's size changes. */
export function useTextScale(element: RefObject<Element | null>): number {
  const [scale, setScale] = useState(1);
  useLayoutEffect(() => {
    const target = element.current;
    if (target === null) return undefined;
    const observer = new ResizeObserver(() => setScale(textScaleOf(target)));
    observer.observe(target);
    return () => observer.disconnect();
  }, [element]);
  return scale;
}

/** Returns a magnified drawing's size, and the pointer's position on it, in the drawing's units. */
export function pointerOnDrawing(
  drawing: Element,
  { clientX, clientY }: { readonly clientX: number; readonly clientY: number },
): { readonly x: number; readonly y: number; readonly width: number; readonly height: number } {
  const { left, top, width, height } = drawing.getBoundingClientRect();
  const scale = textScaleOf(drawing);
  return {
    x: (clientX - left) / scale,
    y: (clientY - top) / scale,
    width: width / scale,
    height: height / scale,
  };
}
