import { networkInterfaces } from 'node:os';
import { hidePasswords, parseCommandLine } from '../src/node/cli/arguments.mjs';
import { startStaticServer } from './staticServer.mjs';

const FIRST_PORT = 4173;
/** Windows reserves ports in blocks of 100, and several blocks can be adjacent. */
const PORTS_TRIED = 500;
const PORT_MAX = 65_535;
const THIS_MACHINE = '127.0.0.1';
const ALL_ADDRESSES = '0.0.0.0';

/**
 * @typedef {object} ServeOptions
 * @property {string} [port] the first port to try, as given on the command line
 * @property {string} [host] an address of this machine to listen on besides the loopback; 0.0.0.0 means all of them
 */

/**
 * @param {readonly string[]} args such as `--port 8080 --host`
 * @returns {ServeOptions | string} the options, or a message that names the invalid argument
 */
export function readServeOptions(args) {
  try {
    return parseCommandLine(args, {
      port: { kind: 'text' },
      host: { kind: 'text', implied: ALL_ADDRESSES },
    }).options;
  } catch (problem) {
    return /** @type {Error} */ (problem).message;
  }
}

/**
 * Addresses of this machine that other devices on the network can reach.
 *
 * @param {ReturnType<typeof networkInterfaces>} [interfaces]
 */
export function openAddresses(interfaces = networkInterfaces()) {
  return Object.values(interfaces)
    .flatMap((cards) => cards ?? [])
    .filter(({ family, internal }) => family === 'IPv4' && !internal)
    .map(({ address }) => address);
}

/**
 * Serves a built page until Ctrl-C, and prints its URL. It listens on loopback, and also on `host`
 * if that is given.
 *
 * @param {string} folder
 * @param {ServeOptions} [options]
 * @param {import('./staticServer.mjs').WaitForFile} [waitFor]
 */
export async function servePage(folder, { port: wanted, host } = {}, waitFor) {
  const first = wanted ?? process.env['PORT'] ?? String(FIRST_PORT);
  if (!/^\d{1,5}$/.test(first) || Number(first) > PORT_MAX)
    return giveUp(`the port must be a number from 0 to ${PORT_MAX}, not '${first}'`, 2);
  const isAll = host === ALL_ADDRESSES || host === '::';
  const others = isAll ? openAddresses() : host === undefined ? [] : [host];
  if (isAll && others.length === 0)
    return giveUp('--host needs a network address, and this machine has none', 1);
  const hosts = [...new Set([THIS_MACHINE, ...others])];
  const server = await serveFrom(folder, Number(first), hosts, waitFor);
  console.log(`\n${describeAddresses(server.urls, others)}\n  Press Ctrl-C to stop.\n`);
  for (const signal of ['SIGINT', 'SIGTERM'])
    process.on(signal, () => void server.close().then(() => process.exit(0)));
}

/**
 * @param {readonly string[]} urls the loopback URL comes first
 * @param {readonly string[]} others
 */
function describeAddresses(urls, others) {
  if (others.length === 0) return `  Slotscope is at ${urls[0]}`;
  const open = urls.filter((url) => others.includes(new URL(url).hostname));
  return `  Slotscope is at ${open.join('\n               or ')}\n  Use that address yourself too, so that the page's QR codes work for other devices.`;
}

/**
 * Listens on all of these addresses, using the first port that is free on every one.
 *
 * @param {string} folder
 * @param {number} port
 * @param {readonly string[]} hosts
 * @param {import('./staticServer.mjs').WaitForFile} [waitFor]
 * @returns {Promise<{ urls: readonly string[], close: () => Promise<unknown> }>}
 */
export async function serveFrom(folder, port, hosts, waitFor) {
  const last = Math.min(port + PORTS_TRIED - 1, PORT_MAX);
  for (let next = port; next <= last; next++) {
    /** @type {{ url: string, close: () => Promise<void> }[]} */
    const servers = [];
    try {
      let own = next;
      for (const host of hosts) {
        const server = await startStaticServer({ folder, port: own, host, waitFor });
        servers.push(server);
        own ||= Number(new URL(server.url).port);
      }
      const close = () => Promise.all(servers.map((server) => server.close()));
      return { urls: servers.map(({ url }) => url), close };
    } catch (error) {
      await Promise.all(servers.map((server) => server.close()));
      const { code } = /** @type {NodeJS.ErrnoException} */ (error);
      if (code === 'EADDRNOTAVAIL' || code === 'ENOTFOUND')
        return giveUp(`this machine has no address ${hosts.at(-1)}`, 2);
      // Windows reports EACCES for a reserved port, and Unix for a privileged one.
      if (code !== 'EADDRINUSE' && code !== 'EACCES') throw error;
    }
  }
  return giveUp(
    `ports ${port} to ${last} are all in use or reserved; choose another with --port`,
    1,
  );
}

/**
 * @param {string} why
 * @param {number} code
 * @returns {never}
 */
function giveUp(why, code) {
  console.error(hidePasswords(why));
  process.exit(code);
}
