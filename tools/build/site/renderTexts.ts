/** Simulates the figures and runs that pages refer to, and renders the text of those pages. */
import { posix } from 'node:path';
import { ANSWER_FIGURES } from '../../../src/content/guide/answers/answerFigures.ts';
import { FIGURES } from '../../../src/content/guide/chapters.ts';
import { figureOf } from '../../../src/content/guide/figureOf.ts';
import { ERROR_RUNS } from '../../../src/content/guide/errorRuns.table.ts';
import { QUESTION_RUNS } from '../../../src/content/guide/questionRuns.table.ts';
import { prepareCards } from '../../../src/page/site/figure/prepareCards.ts';
import { languageOf, type Documents } from './addresses.ts';
import { playFigure, type PlayedFigure } from './playFigure.ts';
import { figuresIn, renderDocument } from './renderDocument.tsx';
import type { Rendered } from './renderMarkdown.ts';
import { StillHost } from './StillHost.ts';
import { writeRunLinks } from './writeRunLinks.ts';

/** The path of a page's Markdown file, and the page's rendered text. */
type PageText = readonly [string, Rendered];

const LINKED_RUNS = Object.entries({ ...ERROR_RUNS, ...QUESTION_RUNS });
const ALL_FIGURES = [...FIGURES.map(figureOf), ...ANSWER_FIGURES];
/** The figures that have been simulated. */
const figures = new Map<string, PlayedFigure>();

export async function renderTexts(documents: Documents): Promise<readonly PageText[]> {
  // A page is rendered together with its translation, which has the same figures and runs.
  const translations = Map.groupBy(documents.keys(), (source) => posix.basename(source));
  const texts: PageText[] = [];
  for (const sources of translations.values())
    texts.push(...(await renderTranslations(sources, documents)));
  return texts;
}

async function renderTranslations(
  sources: readonly string[],
  documents: Documents,
): Promise<PageText[]> {
  const markdown = sources.map((source) => documents.get(source)).join('\n');
  const shown = figuresIn(markdown);
  for (const figure of ALL_FIGURES.filter(({ name }) => shown.includes(name) && !figures.has(name)))
    figures.set(figure.name, await playFigure(figure, undefined, new StillHost()));
  const linked = LINKED_RUNS.filter(([name]) => markdown.includes(`run:${name}`));
  const simulated = {
    // A page must not depend on the pages that were rendered earlier.
    figures: new Map([...figures].filter(([name]) => shown.includes(name))),
    runLinks: await writeRunLinks(Object.fromEntries(linked)),
  };
  const texts: PageText[] = [];
  for (const source of sources) {
    if (shown.length > 0) await prepareCards(languageOf(source));
    texts.push([source, renderDocument(source, documents, simulated)]);
  }
  return texts;
}
