import {
  createSiteServer,
  redirectToFolder,
  sendFile,
  sendNotFound,
} from '../src/node/bridge/ui/staticFiles.mjs';

/** @typedef {(path: string) => Promise<unknown> | undefined} WaitForFile */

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
 * @param {WaitForFile | undefined} [options.waitFor] delays the request for a file that is still being built
 * @returns {Promise<{ url: string, close: () => Promise<void> }>} rejects when the port is taken
 */
export function startStaticServer({
  folder,
  basePath = '/',
  port = 0,
  host = '127.0.0.1',
  compresses = true,
  waitFor,
}) {
  const server = createSiteServer(async (request, response) => {
    await waitFor?.(request.url?.split('?', 1)[0] ?? '');
    if (!compresses) delete request.headers['accept-encoding'];
    answer(folder, encodeURI(basePath), request, response);
  });
  return new Promise((resolve, reject) => {
    // The listener stays, because a failure to accept a connection is also an `error` event.
    server.on('error', reject);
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
 * @param {string} basePath percent-encoded
 * @param {import('node:http').IncomingMessage} request
 * @param {import('node:http').ServerResponse} response
 */
function answer(folder, basePath, request, response) {
  const [path = ''] = (request.url ?? '').split('?', 1);
  if (`${path}/` === basePath) return redirectToFolder(request, response);
  if (!path.startsWith(basePath)) return sendNotFound(folder, response);
  sendFile(folder, path.slice(basePath.length - 1), request, response);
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
