/**
 * Serves the web UI over HTTP, and lets it attach to the simulation through a WebSocket.
 *
 * Without a token, only this machine has access. With a token, a client must present it to see or
 * control the simulation; the site's static files hold nothing private. The Host and Origin
 * headers are checked, so another website cannot attach from the user's browser.
 */
import { existsSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import type { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { isLoopback, sameToken } from '../access.ts';
import type { WorldSession } from '../beginWorld.ts';
import { describeListenError } from '../Listeners.ts';
import type { Starts } from '../Starts.ts';
import { ATTACH_PATH, attachableHtml } from './attachableHtml.ts';
import { createSiteServer, sendFile, sendNotFound, sendText } from './staticFiles.mjs';
import { PageSocket } from './PageSocket.ts';
import { writeWorkload } from '../livePasswords.ts';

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

const PAGE = 'index.html';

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
    this.server = createSiteServer((request, response) => this.answer(request, response));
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
    if (!existsSync(join(this.folder, PAGE)))
      return Promise.reject(new Error('the page is not built; run npm run build first'));
    return new Promise((resolve, reject) => {
      // The listener stays, because a failure to accept a connection is also an `error` event.
      this.server.on('error', (problem) =>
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

  private async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const url = this.urlOf(request);
    if (url === null || !this.isHostOurs(url) || !isSeen(request, this.access.token))
      return sendText(response, 403, ONLY_HERE);
    if (url.pathname === '/workload.txt') return this.sendWorkload(url, response);
    if (url.pathname === '/' || url.pathname === `/${PAGE}`) return this.sendPage(url, response);
    sendFile(this.folder, url.pathname, request, response);
  }

  private async sendPage(url: URL, response: ServerResponse): Promise<void> {
    if (!this.hasToken(url)) return sendText(response, 403, TOKEN_WANTED);
    const html = await readFile(join(this.folder, PAGE), 'utf8').catch(() => null);
    if (html === null) return sendNotFound(this.folder, response);
    const body = Buffer.from(attachableHtml(html, url.host));
    response.writeHead(200, {
      'Content-Type': 'text/html; charset=utf-8',
      'Content-Length': body.length,
      'Cache-Control': 'no-cache',
      'X-Content-Type-Options': 'nosniff',
      'Referrer-Policy': 'no-referrer',
    });
    response.end(body);
  }

  private sendWorkload(url: URL, response: ServerResponse): void {
    if (!this.hasToken(url)) return sendText(response, 403, TOKEN_WANTED);
    response.writeHead(200, {
      'Content-Type': 'text/plain; charset=utf-8',
      'Content-Disposition': 'attachment; filename="workload.txt"',
      'Cache-Control': 'no-store',
    });
    const { world, recorder } = this.session();
    response.end(writeWorkload(world, recorder).text);
  }

  private upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => socket.destroy());
    const url = this.urlOf(request);
    if (url === null || !this.mayAttach(request, url)) {
      socket.once('finish', () => socket.destroy());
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

  /** Takes the host only from the Host header, even if the path looks like `//localhost/`. */
  private urlOf({ headers, url = '' }: IncomingMessage): URL | null {
    const base = URL.parse(`http://${headers.host ?? ''}`);
    return base && url.startsWith('/') ? URL.parse(base.origin + url) : null;
  }
}

/** Whether a client at this remote address may access the server at all. */
function isSeen(request: IncomingMessage, token: string | null): boolean {
  return token !== null || isLoopback(request.socket.remoteAddress);
}
