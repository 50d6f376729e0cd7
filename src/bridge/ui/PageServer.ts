/**
 * Serves the web UI over HTTP, and lets it attach to the simulation through a WebSocket.
 *
 * Without a token, only this machine has access. With a token, every client must present it. The
 * Host and Origin headers are checked, so another website cannot attach from the user's browser.
 */
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { isLoopback, sameToken } from '../access.ts';
import type { WorldSession } from '../beginWorld.ts';
import { describeListenError } from '../Listeners.ts';
import type { Starts } from '../Starts.ts';
import { ATTACH_PATH, attachableHtml } from './attachableHtml.ts';
import { findFile, sendFile } from './staticFiles.mjs';
import { PageSocket } from './PageSocket.ts';

export interface PageAccess {
  readonly host: string;
  readonly port: number;
  readonly token: string | null;
}

/** Returns the current simulation, which the RESET control command replaces. */
type Shown = () => Pick<WorldSession, 'world' | 'recorder'>;

/**
 * These errors are in both English and Chinese, because they appear before the page can select a
 * language.
 */
const ONLY_HERE =
  'Access is allowed only from this machine, through localhost or a loopback address. Start the bridge with --token to allow remote access.\n' +
  '只允许本机通过 localhost 或回环地址访问。如需远程访问，请在启动时加上 --token。';
const TOKEN_WANTED =
  'A token is required. Open the URL that the bridge printed at startup, which ends in ?token=...\n' +
  '出示令牌才能访问：请打开桥接服务启动时打印的地址，它以 ?token=... 结尾。';

/**
 * Maximum size of a WebSocket message from the web UI. The largest messages contain recorded client
 * commands to replay.
 */
const MESSAGE_BYTES_MAX = 32 * 1024 * 1024;

export class PageServer {
  private readonly session: Shown;
  private readonly starts: Starts;
  private readonly access: PageAccess;
  private readonly folder: string;
  private readonly server: Server;
  private readonly sockets: WebSocketServer;
  private readonly pages = new Set<PageSocket>();

  constructor(life: Shown, starts: Starts, folder: string, access: PageAccess) {
    this.session = life;
    this.starts = starts;
    this.access = access;
    this.folder = folder;
    this.server = createServer((request, response) => this.answer(request, response));
    this.sockets = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX });
    this.server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) =>
      this.upgrade(request, socket, head),
    );
  }

  /**
   * Starts listening. Rejects with a readable message if the port cannot be opened or the page is
   * not built.
   *
   * @returns the actual port
   */
  open(): Promise<number> {
    const { host, port } = this.access;
    if (findFile(this.folder, '/') === undefined)
      return Promise.reject(new Error('the page is not built; run npm run build first'));
    return new Promise((resolve, reject) => {
      this.server.once('error', (problem) =>
        reject(new Error(describeListenError(problem, host, port))),
      );
      this.server.listen({ host, port }, () =>
        resolve((this.server.unref().address() as AddressInfo).port),
      );
    });
  }

  /** Sends updates to every page. Called at the end of each event loop iteration. */
  turn(): void {
    for (const page of this.pages) page.turn();
  }

  /**
   * Makes each attached browser page that has been rewound show the live state of the simulation
   * again.
   */
  follow(): void {
    for (const page of this.pages) page.follow();
  }

  /** Disconnects all pages, because their simulation is being discarded. */
  detachAll(): void {
    for (const page of this.pages) page.close();
    this.pages.clear();
  }

  close(): void {
    this.detachAll();
    this.server.close();
    this.server.closeAllConnections();
  }

  private answer(request: IncomingMessage, response: ServerResponse): void {
    const url = this.urlOf(request);
    if (url === null || !this.isHostOurs(url) || !isSeen(request, this.access.token))
      return end(response, 403, ONLY_HERE);
    if (request.method !== 'GET' && request.method !== 'HEAD')
      return end(response, 405, 'Only GET and HEAD are allowed.');
    if (url.pathname === '/workload.txt') return this.sendWorkload(url, response);
    const file = findFile(this.folder, url.pathname);
    if (file === undefined) return end(response, 404, 'Not found.');
    if (!file.type.startsWith('text/html')) return sendFile(file, request, response);
    if (!this.hasToken(url)) return end(response, 403, TOKEN_WANTED);
    const body = Buffer.from(attachableHtml(readFileSync(file.path, 'utf8'), url.host));
    response.writeHead(200, {
      'Content-Type': file.type,
      'Content-Length': body.length,
      'Cache-Control': 'no-cache',
      'X-Content-Type-Options': 'nosniff',
      'Referrer-Policy': 'no-referrer',
    });
    response.end(request.method === 'HEAD' ? undefined : body);
  }

  private sendWorkload(url: URL, response: ServerResponse): void {
    if (!this.hasToken(url)) return end(response, 403, TOKEN_WANTED);
    response.writeHead(200, {
      'Content-Type': 'text/plain; charset=utf-8',
      'Content-Disposition': 'attachment; filename="workload.txt"',
      'Cache-Control': 'no-store',
    });
    response.end(this.session().recorder.write().text);
  }

  private upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => socket.destroy());
    const url = this.urlOf(request);
    if (url === null || !this.mayAttach(request, url)) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
      return;
    }
    this.sockets.handleUpgrade(request, socket, head, (webSocket) => {
      const page = new PageSocket(webSocket, this.session().world, this.starts, () =>
        this.pages.delete(page),
      );
      this.pages.add(page);
      page.start();
    });
  }

  private mayAttach(request: IncomingMessage, url: URL): boolean {
    const { origin } = request.headers;
    const isSameSite = origin === undefined || origin === `http://${url.host}`;
    const isHere = url.pathname === `/${ATTACH_PATH}` && this.isHostOurs(url);
    return isHere && isSameSite && isSeen(request, this.access.token) && this.hasToken(url);
  }

  private hasToken(url: URL): boolean {
    const { token } = this.access;
    return token === null || sameToken(url.searchParams.get('token') ?? '', token);
  }

  /**
   * Guards against DNS rebinding: without a token, the Host header must be localhost or a loopback
   * address.
   */
  private isHostOurs({ hostname }: URL): boolean {
    const plain = hostname.replace(/^\[|\]$/g, '');
    return plain === 'localhost' || isLoopback(plain) || this.access.token !== null;
  }

  private urlOf(request: IncomingMessage): URL | null {
    const base = `http://${request.headers.host ?? ''}`;
    return URL.canParse(request.url ?? '', base) ? new URL(request.url ?? '', base) : null;
  }
}

/** Whether a client at this remote address may access the server at all. */
function isSeen(request: IncomingMessage, token: string | null): boolean {
  return token !== null || isLoopback(request.socket.remoteAddress);
}

function end(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' });
  response.end(`${text}\n`);
}
