/** Replaces the still picture of a figure with its simulation. */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { isMotionReduced } from '../../store/settings.ts';
import { requestRedraw } from '../../store/link/redraw.ts';
import { onPaletteChange, refreshPalette } from '../../ui/palette.ts';
import { pageLanguage } from '../words.ts';
import type { FigureRooms } from './FigurePicture.tsx';
import { FigureRun, type FigurePace } from './FigureRun.ts';
import { metricText } from './figureText.ts';
import { connectFigure } from './figureWorker.ts';
import { LiveFigure } from './LiveFigure.tsx';
import { prepareCards } from './prepareCards.ts';

/** What the element of a figure has in `data-model`. */
export interface FigureModel {
  readonly figure: Figure;
  readonly rooms: FigureRooms;
}

/** A figure begins to play when this share of it is visible, and goes on until none of it is. */
const VISIBLE_SHARE = 0.4;
const PACE: FigurePace = {
  isStepwise: isMotionReduced,
  wait: (seconds) => new Promise((resolve) => setTimeout(resolve, seconds * 1_000)),
};

const language = pageLanguage();
const prepared = prepareCards(language);
onPaletteChange(requestRedraw);
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', refreshPalette);

export async function startFigure(element: HTMLElement): Promise<void> {
  const { figure, rooms } = JSON.parse(element.dataset['model'] ?? '') as FigureModel;
  const run = new FigureRun(figure, connectFigure(), PACE);
  run.setInView(false);
  await Promise.all([run.start(), prepared]);
  const live = element.querySelector('.live');
  if (live === null || run.state.status === 'failed')
    throw new Error(`the figure "${element.id}" could not start`);
  const place = {
    title: element.ariaLabel ?? '',
    language,
    root: document.body.dataset['root'] ?? '',
  };
  const reserve = live.querySelector('.reserve')?.textContent ?? '';
  flushSync(() => createRoot(live).render(<LiveFigure {...{ run, place, rooms, reserve }} />));
  followView(element, run);
  const numbers = document.querySelectorAll<HTMLElement>(`[data-figure="${element.id}"]`);
  const update = (): void => {
    const { facts, state } = run;
    element.dataset['status'] = state.status;
    for (const number of numbers) {
      const text = facts && metricText(number.dataset['metric'] ?? '', facts);
      if (text !== null && text !== number.textContent) number.textContent = text;
    }
  };
  run.subscribe(update);
  update();
}

/** A figure in a background tab is not in view either. */
function followView(element: HTMLElement, run: FigureRun): void {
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
