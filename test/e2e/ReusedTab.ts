import type { BrowserContext, Page } from '@playwright/test';

/** The events to which tests listen. Playwright has listeners of its own for some of the others. */
const EVENTS = ['console', 'pageerror', 'weberror', 'request', 'requestfailed', 'response'];

/**
 * A browser tab that several tests use in turn. It keeps the downloaded and compiled scripts, which
 * halves the CPU time of a page load. Playwright's own `reuseContext` clears the cache.
 */
export class ReusedTab {
  readonly page: Page;
  readonly #site: URL;
  readonly #initScripts: { dispose: () => Promise<void> }[] = [];
  #hasLeftSite = false;

  constructor(page: Page, siteUrl: string) {
    this.page = page;
    this.#site = new URL(siteUrl);
    this.#recordInitScripts(page);
    this.#recordInitScripts(page.context());
    page.on('framenavigated', (frame) => {
      const url = frame.url();
      this.#hasLeftSite ||= url.startsWith('http') && !url.startsWith(this.#site.origin);
    });
  }

  /** `reset` clears the storage of the site only. */
  get canReset(): boolean {
    return !this.page.isClosed() && !this.#hasLeftSite;
  }

  /** Removes what a test has left behind, so that the next test is a first visit. */
  async reset(): Promise<void> {
    const { page } = this;
    const context = page.context();
    for (const owner of [page, context]) {
      for (const event of EVENTS) owner.removeAllListeners(event);
      await owner.unrouteAll({ behavior: 'ignoreErrors' });
    }
    for (const script of this.#initScripts.splice(0)) await script.dispose();
    for (const other of context.pages()) if (other !== page) await other.close();
    await context.setOffline(false);
    await context.clearPermissions();
    // The page saves its state while it unloads, so the storage is cleared from another document.
    await page.goto(new URL('icon.svg', this.#site).href);
    await page.evaluate(() => [localStorage, sessionStorage].forEach((one) => one.clear()));
    await page.goto('about:blank');
    await page.mouse.move(-1, -1);
    const session = await context.newCDPSession(page);
    await session.send('Storage.clearDataForOrigin', {
      origin: this.#site.origin,
      storageTypes: 'indexeddb,file_systems,cache_storage,service_workers',
    });
    await session.send('Page.resetNavigationHistory');
    await session.detach();
  }

  #recordInitScripts(owner: Pick<BrowserContext, 'addInitScript'>): void {
    const add = owner.addInitScript.bind(owner);
    owner.addInitScript = async (...given) => {
      const script = await add(...given);
      this.#initScripts.push(script);
      return script;
    };
  }
}
