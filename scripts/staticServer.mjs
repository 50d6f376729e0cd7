import { createServer } from 'node:http';
import { findFile, sendFile } from '../src/bridge/ui/staticFiles.mjs';

/**
 * Serves a folder like a static host, under an optional base path. By default it listens on
 * loopback only.
 *
 * @param {object} options
 * @param {string} options.folder
 * @param {string} [options.basePath] begins and ends with '/'
 * @param {number} [options.port] 0 selects any free port
 * @param {string} [options.host] the local address to listen on
 * @param {boolean} [options.compresses] whether to compress files for browsers that accept it
 * @returns {Promise<{ url: string, close: () => Promise<void> }>} rejects when the port is taken
 */
export function startStaticServer({
  folder,
  basePath = '/',
  port = 0,
  host = '127.0.0.1',
  compresses = true,
}) {
  const server = createServer((request, response) => {
    if (!compresses) delete request.headers['accept-encoding'];
    answer(folder, basePath, request, response);
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, host, () => {
      const address = server.address();
      const actualPort = typeof address === 'object' && address ? address.port : port;
      resolve({
        url: `http://${host.includes(':') ? `[${host}]` : host}:${actualPort}${basePath}`,
        close: () => stop(server),
      });
    });
  });
}

/**
 * @param {string} folder
 * @param {string} basePath
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
function answer(folder, basePath, request, response) {
  if (request.method !== 'GET' && request.method !== 'HEAD') return end(response, 405);
  const path = decodePath(request.url ?? '/');
  if (path === undefined) return end(response, 400);
  if (`${path}/` === basePath) return end(response, 301, { Location: basePath });
  const file = path.startsWith(basePath)
    ? findFile(folder, path.slice(basePath.length))
    : undefined;
  if (!file) return end(response, 404);
  sendFile(file, request, response);
}

/**
 * @param {string} url
 * @returns {string | undefined} undefined when it is not valid percent-encoding
 */
function decodePath(url) {
  try {
    return decodeURIComponent(url.split(/[?#]/, 1)[0] ?? '/');
  } catch {
    return undefined;
  }
}

/**
 * @param {import('node:http').ServerResponse} response
 * @param {number} status
 * @param {Record<string, string>} [headers]
 */
function end(response, status, headers = {}) {
  response.writeHead(status, { 'Content-Type': 'text/plain', ...headers });
  response.end(status === 301 ? '' : `${status}\n`);
}

/**
 * @param {import('node:http').Server} server
 * @returns {Promise<void>}
 */
function stop(server) {
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}
