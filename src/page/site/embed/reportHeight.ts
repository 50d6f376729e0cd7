import type { HeightMessage } from '../../../model/formats/figures/figureEmbedCode.ts';

/** The frame's border, above and below the figure. */
const BORDERS_PX = 2;
/** After a change of width, the picture needs another render before it has its new height. */
const SETTLE_MS = 60;

/** Tells the embedding page which height the figure needs, now and whenever its size changes. */
export async function reportHeight(figure: HTMLElement): Promise<void> {
  const measure = (): number => Math.ceil(figure.getBoundingClientRect().height) + BORDERS_PX;
  const report = (): void => {
    const message: HeightMessage = { slotscope: 'height', height: measure(), width: innerWidth };
    // The embedding page can have any origin, and a size is no secret.
    parent.postMessage(message, '*');
  };
  // The layout requests the fonts that the figure uses.
  measure();
  await document.fonts.ready;
  // A browser may not run the observer in an iframe that is out of view.
  report();
  let timer = 0;
  new ResizeObserver(() => {
    clearTimeout(timer);
    timer = window.setTimeout(report, SETTLE_MS);
  }).observe(figure);
}
