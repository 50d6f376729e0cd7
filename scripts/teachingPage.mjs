/**
 * A Vite plugin that publishes docs/teaching.md as a printable page, and turns each lesson's title and
 * address into a link.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ROOT } from './run.mjs';

const STYLE = `
  body { max-width: 60em; margin: 2em auto; padding: 0 1em; font: 15px/1.45 system-ui, sans-serif; }
  table { border-collapse: collapse; }
  th, td { padding: 0.35em 0.7em 0.35em 0; border-top: 1px solid #888; text-align: left; vertical-align: top; }
  td:first-child { white-space: nowrap; }
  tr { break-inside: avoid; }
  h2, h3 { break-after: avoid; }
  @media print { body { margin: 0; font-size: 10pt; } h2:has(+ p + ol) { break-before: page; } }`;

/** @returns {import('vite').Plugin} */
export function teachingPage() {
  return {
    name: 'slotscope:teaching-page',
    apply: 'build',
    async generateBundle() {
      const source = await teachingHtml(readFileSync(join(ROOT, 'docs/teaching.md'), 'utf8'));
      this.emitFile({ type: 'asset', fileName: 'teaching.html', source });
    },
  };
}

/** @param {string} markdown */
export async function teachingHtml(markdown) {
  const { marked } = await import('marked');
  // Remove links to other documents, which are not part of the build.
  const linked = markdown
    .replaceAll(/\[([^\]]+)\]\((\w+\.md)[^)]*\)/g, '$1 (docs/$2)')
    .replaceAll(/\*([^*\n]+)\*\s\(`(#[a-z-]+)`\)/g, '[$1](./$2)');
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <title>Teaching with Slotscope</title>
    <link rel="icon" href="./icon.svg" />
    <style>${STYLE}</style>
  </head>
  <body><main>${await marked.parse(linked)}</main></body>
</html>
`;
}
