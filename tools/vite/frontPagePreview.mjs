import { siteUrl } from './siteDocuments.mjs';

const TITLE = 'Slotscope: break a Redis Cluster in your browser';
const DESCRIPTION =
  'Kill a master or partition the network, and watch slots, replication lag and failover in a simulated Redis.';
const IMAGE_TEXT =
  'Three shards as lanes. One master has been killed, and its unreplicated writes are lost.';

/**
 * A Vite plugin that adds a link preview to the front page, and so to every shared run. Without `--url`,
 * the image has a relative address, which only some apps resolve.
 *
 * @returns {import('vite').Plugin}
 */
export function frontPagePreview() {
  return { name: 'slotscope:front-page-preview', transformIndexHtml: () => previewTags(siteUrl()) };
}

/**
 * There is no `og:url`, because an app that links to it would drop the fragment with the shared run.
 *
 * @param {string | null} url
 * @returns {import('vite').HtmlTagDescriptor[]}
 */
export function previewTags(url) {
  return Object.entries({
    'og:type': 'website',
    'og:site_name': 'Slotscope',
    'og:title': TITLE,
    'og:description': DESCRIPTION,
    'og:image': `${url ?? ''}preview.jpg`,
    'og:image:width': '1200',
    'og:image:height': '630',
    'og:image:alt': IMAGE_TEXT,
    'twitter:card': url === null ? 'summary' : 'summary_large_image',
  }).map(([name, content]) => ({
    tag: 'meta',
    attrs: { [name.startsWith('og:') ? 'property' : 'name']: name, content },
    injectTo: 'head',
  }));
}
