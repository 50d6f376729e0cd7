/**
 * Serves the static files of the built web UI, for `npm start`, the `slotscope` command and `npm
 * run bridge`. This file is JavaScript because the first two run it without a build step.
 */
import { createReadStream, statSync } from 'node:fs';
import { extname, join, normalize, sep } from 'node:path';
import { pipeline } from 'node:stream';
import { constants, createBrotliCompress, createGzip } from 'node:zlib';

/** @typedef {{ path: string, size: number, type: string }} StaticFile */

/**
 * The content encodings in order of preference, at levels that are fast enough for a local network.
 * Browsers accept Brotli only over HTTPS and from localhost, so other devices get gzip.
 */
const COMPRESSORS = {
  br: () => createBrotliCompress({ params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }),
  gzip: () => createGzip(),
};

/** The other content types, such as fonts and PNG images, are already compressed. */
const COMPRESSIBLE = /^(?:text\/|application\/|image\/svg)/;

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
  '.xml': 'application/xml',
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
  const stats = statSync(wanted, { throwIfNoEntry: false });
  return stats?.isFile() ? { path: wanted, size: stats.size, type } : undefined;
}

/**
 * @param {StaticFile} file
 * @param {import('node:http').IncomingMessage} request a GET or HEAD request
 * @param {import('node:http').ServerResponse} response
 */
export function sendFile({ path, size, type }, request, response) {
  const accepted = String(request.headers['accept-encoding'] ?? '');
  const encoding = COMPRESSIBLE.test(type) ? chooseEncoding(accepted) : undefined;
  response.writeHead(200, {
    'Content-Type': type,
    ...(encoding ? { 'Content-Encoding': encoding } : { 'Content-Length': size }),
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
  if (encoding) pipeline(bytes, COMPRESSORS[encoding](), response, () => {});
  else pipeline(bytes, response, () => {});
}

/**
 * Chooses the encoding with the highest weight (RFC 9110, section 12.5.3). A weight of 0 refuses it.
 *
 * @param {string} accepted the request's Accept-Encoding header
 * @returns {keyof typeof COMPRESSORS | undefined} undefined to send the file uncompressed
 */
function chooseEncoding(accepted) {
  const weights = new Map(
    accepted
      .toLowerCase()
      .split(',')
      .map((entry) => [entry.split(';')[0]?.trim(), Number(/;\s*q=(.*)/.exec(entry)?.[1] ?? 1)]),
  );
  const weightOf = (/** @type {string} */ name) => weights.get(name) ?? weights.get('*') ?? 0;
  return /** @type {(keyof typeof COMPRESSORS)[]} */ (Object.keys(COMPRESSORS))
    .filter((name) => weightOf(name) > 0 && weightOf(name) >= weightOf('identity'))
    .toSorted((a, b) => weightOf(b) - weightOf(a))[0];
}
