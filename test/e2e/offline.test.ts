/**
 * One visit is enough to open the page offline, and a newer build replaces an older one completely.
 */
import { cpSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createHash } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test, type Page } from '@playwright/test';
import { DIST } from '../../scripts/buildPage.mjs';
import { startStaticServer } from '../../scripts/staticServer.mjs';
import { openPage } from './controls.ts';
import { t } from './strings.ts';

// Requests fail here on purpose, so errors are not collected.
test.use({ serviceWorkers: 'allow' });

async function isKept(page: Page): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => undefined));
}

test('the page opens with the network off after one visit', async ({ page, context }) => {
  await openPage(page);
  await isKept(page);
  await context.setOffline(true);
  await openPage(page);

  await expect(page.getByText(t('headline.intro'))).toBeVisible();
});

/**
 * Checks for a new build and returns its service worker's state. `installed` and `activated` mean
 * that it is fully cached.
 */
async function stateOfNext(): Promise<string | undefined> {
  const registration = await navigator.serviceWorker.getRegistration();
  await registration?.update();
  const next = registration?.installing ?? registration?.waiting;
  while (next?.state === 'installing')
    await new Promise((resolve) => next.addEventListener('statechange', resolve, { once: true }));
  return next?.state;
}

/** Copies the build with a version in its title, to simulate a later deployment. */
function deploy(folder: string, version: string): void {
  rmSync(folder, { recursive: true, force: true });
  cpSync(DIST, folder, { recursive: true });
  const index = join(folder, 'index.html');
  const before = readFileSync(index, 'utf8');
  const after = before.replace('<html lang="en"', `<html lang="en" data-build="${version}"`);
  writeFileSync(index, after);
  const [old, young] = [before, after].map((text) =>
    createHash('sha256').update(text).digest('hex'),
  );
  const worker = join(folder, 'serviceWorker.js');
  writeFileSync(worker, readFileSync(worker, 'utf8').replace(old ?? '', young ?? ''));
}

test.describe('a new deployment', () => {
  const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
  test.afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const buildOf = (page: Page): Promise<string | null> =>
    page.locator('html').getAttribute('data-build');

  test('appears on the second visit after it, and the old one works until then', async ({
    page,
  }) => {
    deploy(folder, 'old');
    const host = await startStaticServer({ folder, basePath: '/deep/er/' });
    try {
      await page.goto(host.url);
      await isKept(page);
      deploy(folder, 'new');
      // Simulate a partial deployment, in which a listed file is still missing.
      const assets = join(folder, 'assets');
      const missing = readdirSync(assets).find((name) => name.endsWith('.css')) ?? '';
      rmSync(join(assets, missing));
      await page.goto(host.url);
      expect(await page.evaluate(stateOfNext)).toBe('redundant');
      await page.goto(host.url);
      expect(await buildOf(page)).toBe('old');
      await expect(page.getByRole('button', { name: /^Kill A/ }).first()).toBeVisible();

      deploy(folder, 'new');
      await page.goto(host.url);
      // The browser may have checked for updates before this visit, in which case it already shows
      // the new build.
      if ((await buildOf(page)) === 'old')
        expect(await page.evaluate(stateOfNext)).toBe('installed');
      await page.goto(host.url);
      expect(await buildOf(page)).toBe('new');
      await expect(page.getByRole('button', { name: /^Kill A/ }).first()).toBeVisible();
    } finally {
      await host.close();
    }
  });
});
