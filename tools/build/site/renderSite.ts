/** Renders the guide and the manual as static files. docs/hosting.md lists them. */
import { createHash } from 'node:crypto';
import { posix } from 'node:path';
import { deflateRawSync } from 'node:zlib';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { shorten } from '../../../src/model/base/shorten.ts';
import type { Lesson } from '../../../src/model/formats/lessons/Lesson.ts';
import { findAnswerFigure } from '../../../src/content/guide/answers/answerFigures.ts';
import { CHAPTERS, figureNamed } from '../../../src/content/guide/chapters.ts';
import { addressOf, languageOf, findTranslation, type Documents } from './addresses.ts';
import { findAnswer, listRelated } from './answerPages.ts';
import { embedAddressOf, EmbedPage } from './EmbedPage.tsx';
import { extractStyles } from './extractStyles.ts';
import { navigationOf } from './navigation.ts';
import { Page, type PageProps } from './Page.tsx';
import { renderTexts } from './renderTexts.ts';
import { runEntries } from './runEntries.ts';
import { searchEntries } from './searchEntries.ts';
import { sitemapOf } from './sitemapOf.ts';
import { renderRedirects } from './renderRedirects.ts';

export interface SiteOptions extends Pick<PageProps, 'url' | 'assets'> {
  /** Null without `url`, because a preview needs an absolute address. */
  readonly drawPreview: ((lesson: Lesson) => Promise<Uint8Array>) | null;
}

const DESCRIPTION_CHARS_MAX = 200;

/** @returns the content of each file, by its path in the site */
export async function renderSite(
  documents: Documents,
  { url, assets, drawPreview }: SiteOptions,
): Promise<ReadonlyMap<string, string | Uint8Array>> {
  const entries = JSON.stringify([...searchEntries(documents), ...(await runEntries())]);
  // The service worker caches the files in assets/, so the playground's search works offline.
  const search = `assets/search-${hashOf(entries)}.bin`;
  const files = new Map<string, string | Uint8Array>(renderRedirects());
  files.set(search, deflateRawSync(entries, { level: 9 }));
  for (const [source, { title, summary, html: withStyles }] of await renderTexts(documents)) {
    const address = addressOf(source);
    const language = languageOf(source);
    const isGuide = source.startsWith('guide/');
    const answer = findAnswer(source);
    const name = answer ? `answer-${answer.name}` : posix.basename(address, '.html');
    const { html, css } = extractStyles(withStyles);
    const figureStyles = css === '' ? null : `guide/assets/${name}-${hashOf(css)}.css`;
    const figure = answer && findAnswerFigure(answer.name);
    const pictured =
      figure?.lessons[figure.setting?.initial ?? 0] ?? (isGuide ? CHAPTERS[name]?.[0] : undefined);
    const preview = `guide/previews/${pictured ? name : 'index'}.png`;
    const page = createElement(Page, {
      address,
      language,
      title,
      html,
      figureStyles,
      preview,
      assets,
      search,
      url,
      description: shorten(summary, DESCRIPTION_CHARS_MAX),
      isAnswer: answer !== undefined,
      navigation: answer
        ? [listRelated(answer, language, documents)]
        : navigationOf(indexPageOf(source), documents),
      translation: findTranslation(source, documents),
    });
    files.set(address, `<!doctype html>${renderToStaticMarkup(page)}`);
    if (figureStyles !== null) files.set(figureStyles, css);
    if (drawPreview !== null && isGuide && language === 'en' && (pictured || name === 'index'))
      files.set(preview, await drawPreview(previewOf(title, pictured)));
  }
  for (const language of ['en', 'zh'] as const) {
    const page = createElement(EmbedPage, { language, assets });
    files.set(embedAddressOf(language), `<!doctype html>${renderToStaticMarkup(page)}`);
  }
  if (url !== null) files.set('sitemap.xml', sitemapOf(url, [...documents.keys()].map(addressOf)));
  return files;
}

/** The page whose lists are the navigation beside a document. */
function indexPageOf(source: string): string {
  const hasOwnIndex = source.startsWith('guide/') || languageOf(source) === 'zh';
  return `${hasOwnIndex ? posix.dirname(source) : 'docs'}/README.md`;
}

/** A page's preview shows one of its figures under the page's title. */
function previewOf(title: string, figure = figureNamed('cluster-election')): Lesson {
  return { ...figure, title: { en: title, zh: title } };
}

function hashOf(text: string): string {
  return createHash('sha256').update(text).digest('hex').slice(0, 8);
}
