/** Plays the figure that is in the address of the page `figure.html`. */
import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot } from 'react-dom/client';
import { PREVIEW_QUERY } from '../../../model/formats/figures/figureEmbedCode.ts';
import { decodeFigureLink } from '../../../model/formats/figures/figureLink.ts';
import type { SharedFigure } from '../../../model/formats/figures/SharedFigure.ts';
import { streamCodec } from '../../../model/formats/runs/streamCodec.ts';
import type { LocalizedText } from '../../../model/protocol/LocalizedText.ts';
import { trustOwnScripts } from '../../app/startup/trustOwnScripts.ts';
import { FigureRun, type FigurePace } from '../figure/FigureRun.ts';
import { followTheme, followView, READERS_PACE } from '../figure/followReader.ts';
import { LiveFigure } from '../figure/LiveFigure.tsx';
import { prepareCards } from '../figure/prepareCards.ts';
import { pageLanguage } from '../words.ts';
import { EMBED_WORDS } from './embedWords.ts';
import { LagFigure } from './LagFigure.tsx';
import { measureFigure, sharedCaptionOf } from './measureFigure.ts';
import { sampleLag } from './sampleLag.ts';
import { SlotStrip } from './SlotStrip.tsx';

const LINK_ERRORS: Readonly<Record<string, LocalizedText>> = {
  laterVersion: EMBED_WORDS.tooNew,
  linkTooLarge: EMBED_WORDS.tooLarge,
  linkTooLong: EMBED_WORDS.tooLarge,
};

const language = pageLanguage();
const { root = '', worker: workerPath = '' } = document.body.dataset;

/** Resolves when the figure or its error is shown. */
export async function startEmbed(element: HTMLElement): Promise<void> {
  addEventListener('hashchange', () => location.reload());
  const read = await decodeFigureLink(location.hash.slice(1), streamCodec);
  if (!read.ok) return showError(element, LINK_ERRORS[read.error.code] ?? EMBED_WORDS.damaged);
  await mount(element, read.value).catch(() => showError(element, EMBED_WORDS.failed));
}

async function mount(element: HTMLElement, figure: SharedFigure): Promise<void> {
  const title = figure.lessons[0].title[language];
  element.ariaLabel = title;
  partOf(element, '.title').textContent = title;
  let isMeasuring = true;
  const pace: FigurePace = {
    isStepwise: () => isMeasuring || READERS_PACE.isStepwise(),
    wait: async (seconds) => (isMeasuring ? undefined : READERS_PACE.wait(seconds)),
  };
  trustOwnScripts(root);
  // The link may hold a program. With a worker of its own, the run can end a program that hangs.
  const run = new FigureRun(figure, new Worker(root + workerPath, { type: 'module' }), pace);
  const replicas = figure.chart === 'lagChart' ? sampleLag(run.workspace) : null;
  await prepareCards(language);
  const initial = figure.setting?.initial ?? 0;
  // The values have the same nodes and parts, so a reader waits for only one of them. The author's
  // preview checks them all, and the lag chart needs the longest period.
  const measuresAll = location.search === PREVIEW_QUERY || figure.chart === 'lagChart';
  const indices = measuresAll ? figure.lessons.keys() : [initial];
  const { rooms, reserve, spanUs } = await measureFigure(run, indices, figure.chart, language);
  if (rooms === null) return showError(element, EMBED_WORDS.doesNotFit);
  isMeasuring = false;
  run.setInView(false);
  await run.start(initial);
  const drawing: ReactNode = replicas ? (
    <LagFigure nodes={replicas()} {...{ spanUs, language }} />
  ) : (
    figure.chart && <SlotStrip />
  );
  const live = (
    <LiveFigure
      {...{ run, rooms, reserve, drawing }}
      place={{ title, language, root }}
      describe={sharedCaptionOf}
    />
  );
  flushSync(() => createRoot(partOf(element, '.live')).render(live));
  followTheme();
  followView(element, run);
  const update = (): void => {
    if (run.state.status === 'failed') showError(element, EMBED_WORDS.failed);
    else element.dataset['status'] = run.state.status;
  };
  run.subscribe(update);
  update();
}

function showError(element: HTMLElement, text: LocalizedText): void {
  partOf(element, '.failure').textContent = text[language];
  element.dataset['status'] = 'failed';
}

function partOf(element: HTMLElement, selector: string): Element {
  return element.querySelector(selector) as Element;
}
