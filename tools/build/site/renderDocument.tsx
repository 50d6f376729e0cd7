/** Renders the text of one page, with its figures, its numbers and its links to runs. */
import { renderToStaticMarkup } from 'react-dom/server';
import { metricText, playgroundUrl } from '../../../src/page/site/figure/figureText.ts';
import { addressOf, languageOf, linkFrom, rootOf } from './addresses.ts';
import { findAnswer, renderSubject } from './answerPages.ts';
import { titleOf } from './titleOf.ts';
import type { RunLink } from './writeRunLinks.ts';
import type { PlayedFigure } from './playFigure.ts';
import { NUMBER, renderMarkdown, type Rendered } from './renderMarkdown.ts';
import { StaticFigure } from './StaticFigure.tsx';

export interface Simulated {
  readonly figures: ReadonlyMap<string, PlayedFigure>;
  readonly runLinks: ReadonlyMap<string, RunLink>;
}

/** `<figure id="full-sync"></figure>` places a figure. */
const FIGURE = /^<figure id="([a-z-]+)"><\/figure>/;
/** `<ul data-subject="cluster"></ul>` lists the common questions about a subject. */
const SUBJECT = /^<ul data-subject="([a-z]+)"><\/ul>/;
/** The class plans name a lesson by its title and its address. */
const LESSON = /\*([^*\n]+)\*\s\(`(#[a-z-]+)`\)/g;

/** The names of the figures that a document places. */
export function figuresIn(markdown: string): readonly string[] {
  return markdown.split('\n').flatMap((line) => FIGURE.exec(line)?.[1] ?? []);
}

export function renderDocument(
  source: string,
  documents: ReadonlyMap<string, string>,
  simulated: Simulated,
): Rendered {
  const language = languageOf(source);
  const root = rootOf(addressOf(source));
  const isGuide = source.startsWith('guide/');
  const named = <Value,>(all: ReadonlyMap<string, Value>, name: string): Value => {
    const found = all.get(name);
    if (found === undefined) throw new Error(`${source}: there is no figure or run "${name}"`);
    return found;
  };
  const numberOf = (_: string, name: string, metric: string): string => {
    const { steps } = named(simulated.figures, name);
    const [first, last] = [steps[0], steps.at(-1)].map(
      (step) => step && metricText(metric, step.facts),
    );
    return `<mark><b class="live" data-figure="${name}" data-metric="${metric}">${first}</b><b class="still">${last}</b></mark>`;
  };
  const toPlayground = `${rootOf(source)}index.html`;
  const markdown = (documents.get(source) ?? '').replaceAll(LESSON, `[$1](${toPlayground}$2)`);
  // The question is the title of its figure, so that it stays on the screen in an embedded page too.
  const isMain = findAnswer(source) !== undefined && figuresIn(markdown).length > 0;
  const rendered = renderMarkdown(markdown, {
    link: (href) => {
      if (!href.startsWith('run:')) return linkFrom(source, href, documents);
      const { payload, options } = named(simulated.runLinks, href.slice('run:'.length));
      return playgroundUrl(root, payload, language, options);
    },
    // The only other HTML is the README's animation, which is too large for the site.
    block: (html) => {
      const subject = SUBJECT.exec(html)?.[1];
      if (subject !== undefined) return renderSubject(subject, source, documents);
      const name = FIGURE.exec(html)?.[1];
      if (name === undefined) return '';
      const played = named(simulated.figures, name);
      const title = isMain ? titleOf(markdown) : played.run.figure.lessons[0].title[language];
      const figure = <StaticFigure {...played} place={{ title, language, root }} isMain={isMain} />;
      return shortenPaths(renderToStaticMarkup(figure, { identifierPrefix: name }));
    },
    paragraph: (html) => (isGuide ? html.replaceAll(NUMBER, numberOf) : html),
  });
  return isMain ? { ...rendered, html: rendered.html.replace(/^<h1.*\n/, '') } : rendered;
}

/** More than three decimals in an SVG path cannot be seen, and only make the page larger. */
function shortenPaths(html: string): string {
  return html.replaceAll(/ d="[^"]*"/g, (path) => path.replaceAll(/(\.\d{3})\d+/g, '$1'));
}
