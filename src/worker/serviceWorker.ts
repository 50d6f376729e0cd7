/**
 * Caches the built page, so that after one visit it opens offline, under any path.
 *
 * A build's files are cached atomically and each is verified against its SHA-256, so a server that
 * is being updated cannot produce a mix of builds. The page is served from the latest complete
 * build. Its files have content-hashed names, so pages from two builds can be open at once. The
 * older build is deleted when its last page closes.
 */
declare const self: ServiceWorkerGlobalScope;

/**
 * Maps each file of this build, by its path within the scope, to its hex SHA-256. Written by
 * `scripts/offlineFiles.mjs`.
 */
const FILES = JSON.parse('{"OFFLINE_FILES":""}') as Readonly<Record<string, string>>;
const PAGE = 'index.html';

/**
 * The cache name includes the scope, because other copies of the page may be served from other
 * paths on the same host.
 */
const CACHE_PREFIX = `slotscope ${self.registration.scope} `;
const CACHE_NAME = CACHE_PREFIX + (FILES[PAGE] ?? '');

self.addEventListener('install', (event) => event.waitUntil(cacheAll()));
self.addEventListener('activate', (event) => event.waitUntil(forgetOthers()));
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const url = new URL(request.url);
  if (request.method !== 'GET' || !url.href.startsWith(self.registration.scope)) return;
  const path = url.pathname.slice(new URL(self.registration.scope).pathname.length);
  if (request.mode === 'navigate') {
    if (path === '' || path === PAGE) event.respondWith(openPage(event));
  } else if (path !== '') {
    event.respondWith(cachedOr(path, () => fetch(request)));
  }
});

async function cacheAll(): Promise<void> {
  const kept = await caches.open(CACHE_NAME);
  try {
    const others = Object.keys(FILES).filter((path) => path !== PAGE);
    await Promise.all(others.map((path) => cacheFile(kept, path)));
    // Cache the page last, so that its presence means that the build is complete.
    await cacheFile(kept, PAGE);
  } catch (problem) {
    await caches.delete(CACHE_NAME);
    throw problem;
  }
}

async function cacheFile(kept: Cache, path: string): Promise<void> {
  const address = new URL(path, self.registration.scope);
  const response = await fetch(address, { cache: 'no-cache' });
  const bytes = await response.clone().arrayBuffer();
  if (!response.ok || (await sumOf(bytes)) !== FILES[path])
    throw new Error(`${address.href} is not of the same build`);
  // Store a new Response, because a redirected response cannot be used for a navigation.
  await kept.put(address, new Response(bytes, { headers: response.headers }));
}

async function sumOf(bytes: ArrayBuffer): Promise<string> {
  const digest = new Uint8Array(await crypto.subtle.digest('SHA-256', bytes));
  return Array.from(digest, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

async function forgetOthers(): Promise<void> {
  for (const name of await caches.keys())
    if (name.startsWith(CACHE_PREFIX) && name !== CACHE_NAME) await caches.delete(name);
}

/** Serves a file from the latest cached build that has it. */
async function cachedOr(path: string, load: () => Promise<Response>): Promise<Response> {
  const builds = (await caches.keys()).filter((name) => name.startsWith(CACHE_PREFIX)).reverse();
  for (const build of builds) {
    const found = await (await caches.open(build)).match(new URL(path, self.registration.scope));
    if (found !== undefined) return found;
  }
  return load();
}

function openPage(event: FetchEvent): Promise<Response> {
  event.waitUntil(leaveToOthers(event));
  return cachedOr(PAGE, () => fetch(event.request));
}

/**
 * Unregisters this service worker if another application is now served at this URL, as often
 * happens on localhost.
 */
async function leaveToOthers(event: FetchEvent): Promise<void> {
  const answer = await fetch(self.registration.scope, { cache: 'no-cache' }).catch(() => null);
  if (answer === null || !answer.ok || isOurs(await answer.text())) return;
  await self.registration.unregister();
  const client = await self.clients.get(event.resultingClientId);
  if (client instanceof WindowClient) await client.navigate(client.url);
}

/**
 * Whether the HTML is the standalone Slotscope page. A page served by the bridge server does not
 * count, because it works only while attached to that server's simulation.
 */
function isOurs(html: string): boolean {
  return html.includes('<title>Slotscope</title>') && !html.includes('name="slotscope-live"');
}
