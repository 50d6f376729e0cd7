import type { ReactNode } from 'react';
import { FIGURE_PAGE } from '../../../src/model/formats/figures/figureEmbedCode.ts';
import { GUIDE_FOLDERS } from '../../../src/model/protocol/guideFolders.ts';
import { EMBED_WORDS } from '../../../src/page/site/embed/embedWords.ts';
import { LANGUAGE_TAGS, type SiteLanguage } from '../../../src/page/site/words.ts';
import { rootOf } from './addresses.ts';
import { Head, type SiteAssets } from './Page.tsx';

interface EmbedPageProps {
  readonly language: SiteLanguage;
  readonly assets: SiteAssets;
}

export function embedAddressOf(language: SiteLanguage): string {
  return `${GUIDE_FOLDERS[language]}/${FIGURE_PAGE}`;
}

/** The page that plays the figure in its address. `startEmbed` fills it. */
export function EmbedPage({ language, assets }: EmbedPageProps): ReactNode {
  const address = embedAddressOf(language);
  return (
    <html lang={LANGUAGE_TAGS[language]} data-embed>
      <Head
        {...{ address, language, assets }}
        title={EMBED_WORDS.pageTitle[language]}
        description={EMBED_WORDS.description[language]}
        translation={null}
        figureStyles={null}
        preview=""
        url={null}
      />
      <body data-root={rootOf(address)} data-worker={assets.worker}>
        <main>
          <article>
            <figure id="shared">
              <h1 className="title">{EMBED_WORDS.pageTitle[language]}</h1>
              <div className="live">
                <p className="loading">
                  {EMBED_WORDS.loading[language]}{' '}
                  <noscript>{EMBED_WORDS.needsScript[language]}</noscript>
                </p>
              </div>
              <p className="failure" role="alert">
                {EMBED_WORDS.failed[language]}
              </p>
              <p className="credit">{EMBED_WORDS.credit[language]}</p>
            </figure>
          </article>
        </main>
      </body>
    </html>
  );
}
