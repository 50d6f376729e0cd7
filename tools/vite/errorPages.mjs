/** Explanations for the addresses at which the playground cannot start. They need no script or style sheet. */
import { siteUrl } from './siteDocuments.mjs';

/** The page's style sheet hides this text, so it appears only if the page's files did not load. */
const LOAD_FAILURE = `<div class="load-failure" style="padding: 0 14px">
        <p>The files of this page could not be loaded. Check the address, and reload the page. Slotscope needs a web
        server, so if you opened this file from a disk, run <code>npm start</code> or <code>npx slotscope</code> instead.</p>
        <p lang="zh-CN">无法加载本页面的文件。请检查地址并重新加载。Slotscope 需要 Web 服务器：如果你是从磁盘直接打开此文件的，请改为运行
        <code>npm start</code> 或 <code>npx slotscope</code>。</p>
      </div>`;

const NOT_IN_DEVELOPMENT =
  'The development server serves only the playground. Run npm start to read the guide and the manual.\n' +
  '开发服务器只提供模拟器页面。如需阅读指南和手册，请运行 npm start。\n';

/** @returns {import('vite').Plugin} */
export function errorPages() {
  return {
    name: 'slotscope:error-pages',
    transformIndexHtml: (html, { server }) =>
      server ? html : html.replace('<div id="root">', `$&\n      ${LOAD_FAILURE}`),
    generateBundle() {
      const source = notFoundPage(siteUrl() ?? '/');
      this.emitFile({ type: 'asset', fileName: '404.html', source });
    },
    configureServer({ middlewares }) {
      for (const folder of ['/guide', '/manual'])
        middlewares.use(folder, (_request, response) => {
          response.writeHead(404, { 'Content-Type': 'text/plain; charset=utf-8' });
          response.end(NOT_IN_DEVELOPMENT);
        });
    },
  };
}

/** @param {string} root the site's address; hosts serve this page at any depth, so its links cannot be relative */
function notFoundPage(root) {
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8" />
    <meta name="viewport" content="width=device-width, initial-scale=1" />
    <meta name="color-scheme" content="light dark" />
    <title>Page not found · Slotscope</title>
    <link rel="icon" href="${root}icon.svg" />
  </head>
  <body style="background: Canvas; font: 18px/1.5 system-ui, sans-serif">
    <main style="max-width: 36em; margin: 15vh auto; padding: 0 1em">
    <h1>Page not found</h1>
    <p>Slotscope has no page at this address. Open <a href="${root}">the playground</a>,
    <a href="${root}guide/">the guide</a> or <a href="${root}manual/">the manual</a>.</p>
    <p lang="zh-CN">此地址没有对应的页面。请打开<a href="${root}">模拟器</a>、<a href="${root}guide/zh/">指南</a>或<a href="${root}manual/">手册</a>。</p>
    </main>
  </body>
</html>
`;
}
