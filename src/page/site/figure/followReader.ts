/** Adapts a running figure to its reader's motion setting, theme and scroll position. */
import { requestRedraw } from '../../store/link/redraw.ts';
import { isMotionReduced } from '../../store/settings.ts';
import { onPaletteChange, refreshPalette } from '../../ui/palette.ts';
import type { FigurePace, FigureRun } from './FigureRun.ts';

/** A figure begins to play when this share of it is visible, and goes on until none of it is. */
const VISIBLE_SHARE = 0.4;

export const READERS_PACE: FigurePace = {
  isStepwise: isMotionReduced,
  wait: (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1_000)),
};

export function followTheme(): void {
  onPaletteChange(requestRedraw);
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', refreshPalette);
}

/** A figure in a background tab is not in view either. */
export function followView(element: HTMLElement, run: FigureRun): void {
  let isVisible = false;
  const update = (): void => run.setInView(isVisible && !document.hidden);
  const onChange = (entries: readonly IntersectionObserverEntry[]): void => {
    const share = entries.at(-1)?.intersectionRatio ?? 0;
    isVisible = isVisible ? share > 0 : share >= VISIBLE_SHARE;
    update();
  };
  new IntersectionObserver(onChange, { threshold: [0, VISIBLE_SHARE] }).observe(element);
  document.addEventListener('visibilitychange', update);
}
