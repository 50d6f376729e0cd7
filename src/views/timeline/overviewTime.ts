/** Maps pointer positions and key presses on the minimap to times. */

/** A pointer within this distance of the minimap's right edge selects the latest time. */
const END_PX = 3;

/**
 * @param xPx the distance from the minimap's left edge; positions outside the minimap are clamped
 */
export function pointedUs(xPx: number, widthPx: number, headUs: number): number {
  if (widthPx <= 0 || xPx >= widthPx - END_PX) return headUs;
  return (Math.max(0, xPx) / widthPx) * headUs;
}

/** Returns the time that a key moves to, or null for any other key. */
export function steppedUs(
  { key, shiftKey }: { readonly key: string; readonly shiftKey: boolean },
  cursorUs: number,
  headUs: number,
): number | null {
  const stepUs = headUs * (shiftKey ? 0.1 : 0.01);
  const within = (atUs: number): number => Math.min(headUs, Math.max(0, atUs));
  if (key === 'ArrowLeft') return within(cursorUs - stepUs);
  if (key === 'ArrowRight') return within(cursorUs + stepUs);
  if (key === 'PageUp') return within(cursorUs - headUs / 10);
  if (key === 'PageDown') return within(cursorUs + headUs / 10);
  if (key === 'Home') return 0;
  return key === 'End' ? headUs : null;
}
