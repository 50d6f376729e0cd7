import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';

/** Lists the playground and these pages. A sitemap must have absolute addresses. */
export function sitemapOf(url: string, addresses: readonly string[]): string {
  const entries = ['', ...addresses].map((address) =>
    createElement('url', { key: address }, createElement('loc', null, url + address)),
  );
  const all = createElement(
    'urlset',
    { xmlns: 'http://www.sitemaps.org/schemas/sitemap/0.9' },
    entries,
  );
  return `<?xml version="1.0" encoding="UTF-8"?>\n${renderToStaticMarkup(all)}\n`;
}
