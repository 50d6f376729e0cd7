import type { ReactNode } from 'react';
import { GUIDE_FOLDERS, MANUAL_FOLDERS } from '../../../src/model/protocol/guideFolders.ts';
import { EMBED_WORDS } from '../../../src/page/site/embed/embedWords.ts';
import { LANGUAGE_TAGS, WORDS, type SiteLanguage } from '../../../src/page/site/words.ts';
import { rootOf } from './addresses.ts';
import type { NavigationGroup } from './navigation.ts';

/** The pages have no inline script and no inline style. */
const POLICY = "default-src 'self'; object-src 'none'; base-uri 'none'; form-action 'none'";

/** Paths relative to the root of the site. */
export interface SiteAssets {
  readonly worker: string;
  readonly script: string;
  readonly styles: string;
  readonly fonts: readonly string[];
}

export interface PageProps {
  readonly address: string;
  readonly language: SiteLanguage;
  readonly title: string;
  readonly description: string;
  readonly html: string;
  /** An answer has a few related questions below its text, instead of the contents beside it. */
  readonly isAnswer?: boolean;
  readonly navigation: readonly NavigationGroup[];
  /** The address of the page in the other language, if it is translated. */
  readonly translation: string | null;
  /** The style sheet that places the parts of the still pictures. */
  readonly figureStyles: string | null;
  readonly preview: string;
  readonly assets: SiteAssets;
  /** The path of the search's file. */
  readonly search: string;
  /** The absolute address of the site, if it is known. */
  readonly url: string | null;
}

export function Page(props: PageProps): ReactNode {
  const { address, language, html, isAnswer, navigation, assets } = props;
  const root = rootOf(address);
  const pages = navigation.flatMap(({ links }) => links);
  const next =
    address.startsWith('guide/') && !isAnswer
      ? pages[pages.findIndex((one) => one.address === address) + 1]
      : undefined;
  return (
    <html lang={LANGUAGE_TAGS[language]}>
      <Head {...props} />
      <body
        data-root={root}
        data-worker={assets.worker}
        data-search={props.search}
        data-answer={isAnswer || undefined}
      >
        <Header {...props} />
        <main id="text">
          <article dangerouslySetInnerHTML={{ __html: html }} />
          {isAnswer && html.includes('<figure') && <EmbedOffer language={language} />}
          {next && (
            <a className="next" href={root + next.address} rel="next">
              {WORDS.next[language]} {next.text}
            </a>
          )}
        </main>
        <nav id="contents" aria-label={WORDS.contents[language]}>
          {navigation.map((group) => (
            <Group key={group.title} {...group} current={address} />
          ))}
        </nav>
      </body>
    </html>
  );
}

/** `offerEmbedCode` fills the field, because only the browser knows the site's address. */
function EmbedOffer({ language }: Pick<PageProps, 'language'>): ReactNode {
  return (
    <details className="embed-offer">
      <summary>{EMBED_WORDS.embed[language]}</summary>
      <p>{EMBED_WORDS.paste[language]}</p>
      <textarea aria-label={EMBED_WORDS.code[language]} rows={6} readOnly />
    </details>
  );
}

function Group({
  title,
  isNumbered,
  links,
  current,
}: NavigationGroup & { readonly current: string }): ReactNode {
  const List = isNumbered ? 'ol' : 'ul';
  return (
    <section>
      <h2>{title}</h2>
      <List>
        {links.map(({ text, address }) => (
          <li key={address}>
            <a
              href={rootOf(current) + address}
              aria-current={address === current ? 'page' : undefined}
            >
              {text}
            </a>
          </li>
        ))}
      </List>
    </section>
  );
}

export function Head(props: Omit<PageProps, 'html' | 'navigation' | 'search'>): ReactNode {
  const { address, language, title, description, translation, figureStyles, preview, assets, url } =
    props;
  const root = rootOf(address);
  return (
    <head>
      <meta charSet="utf-8" />
      <meta httpEquiv="Content-Security-Policy" content={POLICY} />
      <meta name="viewport" content="width=device-width, initial-scale=1" />
      <meta name="color-scheme" content="light dark" />
      <title>{title === 'Slotscope' ? 'About Slotscope' : `${title} · Slotscope`}</title>
      <meta name="description" content={description} />
      <meta property="og:type" content="article" />
      <meta property="og:site_name" content="Slotscope" />
      <meta property="og:title" content={title} />
      <meta property="og:description" content={description} />
      <meta name="twitter:card" content={url === null ? 'summary' : 'summary_large_image'} />
      {url !== null && <meta property="og:url" content={url + address} />}
      {url !== null && <meta property="og:image" content={url + preview} />}
      {url !== null && <link rel="canonical" href={url + address} />}
      {url !== null && translation !== null && (
        <>
          <link rel="alternate" hrefLang={LANGUAGE_TAGS[language]} href={url + address} />
          <link
            rel="alternate"
            hrefLang={LANGUAGE_TAGS[otherThan(language)]}
            href={url + translation}
          />
        </>
      )}
      <link rel="icon" href={`${root}icon.svg`} />
      {assets.fonts.map((font) => (
        <link key={font} rel="preload" as="font" href={root + font} crossOrigin="" />
      ))}
      <link rel="stylesheet" href={root + assets.styles} />
      {figureStyles !== null && <link rel="stylesheet" href={root + figureStyles} />}
      <script type="module" blocking="render" src={root + assets.script} />
    </head>
  );
}

function Header({ address, language, translation, isAnswer }: PageProps): ReactNode {
  const root = rootOf(address);
  const questions = `${GUIDE_FOLDERS[language]}/questions.html`;
  const isQuestions = isAnswer === true || address === questions;
  const isGuide = address.startsWith('guide/');
  const other = otherThan(language);
  return (
    <header>
      <a className="skip" href="#text">
        {WORDS.skip[language]}
      </a>
      <nav aria-label={WORDS.site[language]}>
        <b>Slotscope</b>
        <a href={root}>{WORDS.playground[language]}</a>
        <a href={root + questions} aria-current={isQuestions || undefined}>
          {WORDS.questions[language]}
        </a>
        <a
          href={`${root}${GUIDE_FOLDERS[language]}/index.html`}
          aria-current={(isGuide && !isQuestions) || undefined}
        >
          {WORDS.guide[language]}
        </a>
        <a
          href={`${root}${MANUAL_FOLDERS[language]}/index.html`}
          aria-current={!isGuide || undefined}
        >
          {WORDS.manual[language]}
        </a>
      </nav>
      <a className="to-contents" href="#contents">
        {WORDS.contents[language]}
      </a>
      <search>
        <input
          type="search"
          aria-label={WORDS.search[language]}
          placeholder={WORDS.searchHint[language]}
        />
        <output />
      </search>
      {translation !== null && (
        <a href={root + translation} lang={LANGUAGE_TAGS[other]} hrefLang={LANGUAGE_TAGS[other]}>
          {WORDS.languageName[other]}
        </a>
      )}
    </header>
  );
}

function otherThan(language: SiteLanguage): SiteLanguage {
  return language === 'en' ? 'zh' : 'en';
}
