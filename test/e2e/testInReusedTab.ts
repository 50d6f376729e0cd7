import { test } from '@playwright/test';
import { ReusedTab } from './ReusedTab.ts';

interface Fixtures {
  /** The options that an open tab cannot change. A test can set any other in `contextOptions`. */
  readonly tabKind: string;
  readonly tab: ReusedTab;
}

/**
 * Playwright's `test`, whose `page` is a tab that an earlier test has used. A test of how the page
 * is downloaded uses Playwright's own `test`, which starts with an empty cache.
 */
export const testInReusedTab = test.extend<Fixtures, { idleTabs: Map<string, ReusedTab> }>({
  idleTabs: [({ browser: _browser }, run) => run(new Map()), { scope: 'worker' }],
  tabKind: (
    { baseURL, hasTouch, isMobile, locale, timezoneId, serviceWorkers, contextOptions },
    run,
  ) =>
    run(
      JSON.stringify([
        baseURL,
        hasTouch,
        isMobile,
        locale,
        timezoneId,
        serviceWorkers,
        contextOptions,
      ]),
    ),
  tab: async ({ browser, baseURL, idleTabs, tabKind }, run, info) => {
    // A tab that a later test opens gets the context's size, so that must not be this test's size.
    const viewport = info.project.use.viewport ?? null;
    const tab =
      idleTabs.get(tabKind) ??
      new ReusedTab(await (await browser.newContext({ viewport })).newPage(), baseURL ?? '');
    idleTabs.delete(tabKind);
    await run(tab);
    if (info.status !== 'passed' || !tab.canReset) return tab.page.context().close();
    await tab.reset();
    idleTabs.set(tabKind, tab);
  },
  context: async ({ tab, permissions, actionTimeout }, run) => {
    const context = tab.page.context();
    context.setDefaultTimeout(actionTimeout);
    if (permissions) await context.grantPermissions(permissions);
    await run(context);
  },
  page: async ({ tab, context: _context, viewport, colorScheme, reducedMotion }, run) => {
    if (viewport) await tab.page.setViewportSize(viewport);
    await tab.page.emulateMedia({ media: null, colorScheme, reducedMotion });
    await run(tab.page);
  },
});
