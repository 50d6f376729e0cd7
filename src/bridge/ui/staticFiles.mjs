/**
 * Serves the static files of the built web UI, for `npm start`, the `slotscope` command and `npm
 * run bridge`. This file is JavaScript because the first two run it without a build step.
 */
import { createReadStream, statSync } from 'node:fs';
import { extname, join, normalize, sep } from 'node:path';
import { pipeline } from 'node:stream';
import { constants, createBrotliCompress, createBrotliDecompress, createGzip } from 'node:zlib';

/**
 * `isCompressed` means that `path` is a Brotli copy of the file, which is how the npm package
 * stores the page's scripts and style sheets.
 *
 * @typedef {{ path: string, size: number, type: string, isCompressed: boolean }} StaticFile
 */

/** Matches the files that the npm package stores only as Brotli copies. */
export const COMPRESSED = /\.(?:js|css)$/;

/** The content types of the files in a build. Any other file is served as binary data. */
const TYPES = /** @type {Record<string, string>} */ ({
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json',
  '.map': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.txt': 'text/plain; charset=utf-8',
  '.wasm': 'application/wasm',
  '.webmanifest': 'application/manifest+json',
  '.woff2': 'font/woff2',
});

/**
 * @param {string} folder
 * @param {string} path decoded, separated by '/', and not trusted
 * @returns {StaticFile | undefined} undefined if the folder has no such file
 */
export function findFile(folder, path) {
  if (path.includes('\0')) return undefined;
  const root = normalize(folder + sep);
  const wanted = join(root, path.endsWith('/') || path === '' ? `${path}index.html` : path);
  if (!wanted.startsWith(root)) return undefined;
  const type = TYPES[extname(wanted)] ?? 'application/octet-stream';
  for (const stored of COMPRESSED.test(wanted) ? [wanted, `${wanted}.br`] : [wanted]) {
    const stats = statSync(stored, { throwIfNoEntry: false });
    if (stats?.isFile())
      return { path: stored, size: stats.size, type, isCompressed: stored !== wanted };
  }
  return undefined;
}

/**
 * @param {StaticFile} file
 * @param {import('node:http').IncomingMessage} request a GET or HEAD request
 * @param {import('node:http').ServerResponse} response
 */
export function sendFile(file, request, response) {
  const { path, size, type } = file;
  const { encoding, convert } = transferOf(file, String(request.headers['accept-encoding'] ?? ''));
  response.writeHead(200, {
    'Content-Type': type,
    ...(encoding && { 'Content-Encoding': encoding }),
    ...(convert ? {} : { 'Content-Length': size }),
    Vary: 'Accept-Encoding',
    // Files under assets/ can be cached indefinitely, because their names contain a hash of their
    // content.
    'Cache-Control': /^[^?]*\/assets\//.test(request.url ?? '')
      ? 'max-age=31536000, immutable'
      : 'no-cache',
    'X-Content-Type-Options': 'nosniff',
  });
  if (request.method === 'HEAD') return void response.end();
  const bytes = createReadStream(path);
  // If the client disconnects or the file disappears, only this response ends.
  if (convert) pipeline(bytes, convert(), response, () => {});
  else pipeline(bytes, response, () => {});
}

/**
 * Chooses the best compression that the browser accepts, at a level that is fast enough for a local
 * network, and the stream that converts the stored file to it.
 *
 * @param {StaticFile} file
 * @param {string} accepted the request's Accept-Encoding header
 * @returns {{ encoding?: string, convert?: () => import('node:stream').Transform }}
 */
function transferOf({ type, isCompressed }, accepted) {
  const takesBrotli = /\bbr\b/.test(accepted);
  if (isCompressed) return takesBrotli ? { encoding: 'br' } : { convert: createBrotliDecompress };
  if (!/^(text|application)\//.test(type)) return {};
  const params = { [constants.BROTLI_PARAM_QUALITY]: 5 };
  if (takesBrotli) return { encoding: 'br', convert: () => createBrotliCompress({ params }) };
  return /\bgzip\b/.test(accepted) ? { encoding: 'gzip', convert: createGzip } : {};
}
