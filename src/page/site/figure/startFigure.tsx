/** Replaces the still picture of a figure with its simulation. */
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import type { Figure } from '../../../model/formats/figures/Figure.ts';
import { pageLanguage } from '../words.ts';
import type { FigureRooms } from './FigurePicture.tsx';
import { FigureRun } from './FigureRun.ts';
import { metricText } from './figureText.ts';
import { connectFigure } from './figureWorker.ts';
import { followTheme, followView, READERS_PACE } from './followReader.ts';
import { LiveFigure } from './LiveFigure.tsx';
import { prepareCards } from './prepareCards.ts';

/** The JSON in the `data-model` attribute of a figure's element. */
export interface FigureModel {
  readonly figure: Figure;
  readonly rooms: FigureRooms;
}

const language = pageLanguage();
const prepared = prepareCards(language);
followTheme();

export async function startFigure(element: HTMLElement): Promise<void> {
  const { figure, rooms } = JSON.parse(element.dataset['model'] ?? '') as FigureModel;
  const run = new FigureRun(figure, connectFigure(), READERS_PACE);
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
