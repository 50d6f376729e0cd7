/**
 * Serves the page over HTTP and lets it attach to the world by WebSocket.
 *
 * Only this machine may, unless there is a token: then everybody must show it. A page of another site
 * cannot attach from its reader's browser: host and origin must be ours.
 */
import { readFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { WebSocketServer } from 'ws';
import { isLoopback, sameToken } from '../access.ts';
import type { Life } from '../beginWorld.ts';
import { whyNot } from '../Doors.ts';
import type { Starts } from '../Starts.ts';
import { ATTACH_PATH, attachableHtml } from './attachableHtml.ts';
import { findFile, sendFile } from './staticFiles.mjs';
import { PageSocket } from './PageSocket.ts';

export interface PageAccess {
  readonly host: string;
  readonly port: number;
  readonly token: string | null;
}

/** The world of now: RESET puts another in its place. */
type Shown = () => Pick<Life, 'world' | 'recorder'>;

/** Said before there is a page that could choose the language. */
const ONLY_HERE =
  'Only this machine is let in, by its own name. With --token the bridge lets others in, too.\n' +
  '只允许本机以其自身的名称访问。用 --token 启动桥后，其他机器也可以访问。';
const TOKEN_WANTED =
  'Whoever shows the token is let in: open the address that the bridge printed at its start. It ends in ?token=...\n' +
  '出示令牌才能访问：请打开桥启动时打印的地址，它以 ?token=... 结尾。';

/** Longest message of a page: a workload to replay is the longest. */
const MESSAGE_BYTES_MAX = 32 * 1024 * 1024;

export class PageServer {
  private readonly life: Shown;
  private readonly starts: Starts;
  private readonly access: PageAccess;
  private readonly folder: string;
  private readonly server: Server;
  private readonly sockets: WebSocketServer;
  private readonly pages = new Set<PageSocket>();

  constructor(life: Shown, starts: Starts, folder: string, access: PageAccess) {
    this.life = life;
    this.starts = starts;
    this.access = access;
    this.folder = folder;
    this.server = createServer((request, response) => this.answer(request, response));
    this.sockets = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX });
    this.server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) =>
      this.upgrade(request, socket, head),
    );
  }

  /** Rejects with a plain reason when the port cannot be had or there is no page. @returns the port */
  open(): Promise<number> {
    const { host, port } = this.access;
    if (findFile(this.folder, '/') === undefined)
      return Promise.reject(new Error('the page is not built; npm run build builds it'));
    return new Promise((resolve, reject) => {
      this.server.once('error', (problem) => reject(new Error(whyNot(problem, host, port))));
      this.server.listen({ host, port }, () =>
        resolve((this.server.unref().address() as AddressInfo).port),
      );
    });
  }

  /** A turn of the loop has ended: every page is told what is new. */
  turn(): void {
    for (const page of this.pages) page.turn();
  }

  /** Nobody looks back any more. */
  follow(): void {
    for (const page of this.pages) page.follow();
  }

  /** The world that they show is gone. */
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
      return end(response, 405, 'GET or HEAD.');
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
    response.end(this.life().recorder.write().text);
  }

  private upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    socket.on('error', () => socket.destroy());
    const url = this.urlOf(request);
    if (url === null || !this.mayAttach(request, url)) {
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n');
      return;
    }
    this.sockets.handleUpgrade(request, socket, head, (webSocket) => {
      const page = new PageSocket(webSocket, this.life().world, this.starts, () =>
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

  /** A name that somebody else's DNS points at us is not ours. */
  private isHostOurs({ hostname }: URL): boolean {
    const plain = hostname.replace(/^\[|\]$/g, '');
    return plain === 'localhost' || isLoopback(plain) || this.access.token !== null;
  }

  private urlOf(request: IncomingMessage): URL | null {
    const base = `http://${request.headers.host ?? ''}`;
    return URL.canParse(request.url ?? '', base) ? new URL(request.url ?? '', base) : null;
  }
}

/** Whether somebody at this address may see anything at all. */
function isSeen(request: IncomingMessage, token: string | null): boolean {
  return token !== null || isLoopback(request.socket.remoteAddress);
}

function end(response: ServerResponse, status: number, text: string): void {
  response.writeHead(status, { 'Content-Type': 'text/plain; charset=utf-8' });
  response.end(`${text}\n`);
}
