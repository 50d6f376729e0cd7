/** One visit is enough to open the page offline, and a returning visitor gets the newest build. */
import { mkdirSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test as base, type Page } from '@playwright/test';
import { DIST } from '../../scripts/build/buildPage.mjs';
import { SERVICE_WORKER, writeOfflineList } from '../../tools/vite/offlineFiles.mjs';
import { startStaticServer } from '../../bin/staticServer.mjs';
import { limitFrameRate } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

/** Only the new build has this lesson. */
const LESSON = 'how-many';

/** Deploys the playground with script names of its own, on a host that edits HTML. */
function deploy(folder: string, version: 'old' | 'new'): void {
  rmSync(folder, { recursive: true });
  mkdirSync(join(folder, 'assets'), { recursive: true });
  const assets = readdirSync(join(DIST, 'assets')).flatMap((name) =>
    name.endsWith('.map') ? [] : `assets/${name}`,
  );
  const rename = (text: string): string =>
    text.replaceAll(/(-[\w-]{8})\.js\b/g, `$1-${version}.js`);
  for (const path of [
    'index.html',
    'icon.svg',
    'manifest.webmanifest',
    SERVICE_WORKER,
    ...assets,
  ]) {
    const text = rename(readFileSync(join(DIST, path), 'latin1'))
      .replaceAll(LESSON, version === 'new' ? LESSON : 'another-lesson')
      .replace(/<meta name="slotscope-build".*/, '')
      .replace(/\{"id":"\w+","hashes":.*?\}\}/, '{"OFFLINE_FILES":""}');
    writeFileSync(join(folder, rename(path)), text, 'latin1');
  }
  writeOfflineList(folder);
  const index = join(folder, 'index.html');
  writeFileSync(index, readFileSync(index, 'utf8').replace('<html', `$& data-build="${version}"`));
}

// Requests fail here on purpose, so errors are not collected.
const test = base.extend<{ site: { folder: string; url: string; close: () => Promise<void> } }>({
  serviceWorkers: 'allow',
  // Each test begins after a first visit to the old build.
  site: async ({ page, serviceWorkers }, run) => {
    const folder = mkdtempSync(join(tmpdir(), 'slotscope-'));
    deploy(folder, 'old');
    const host = await startStaticServer({ folder, basePath: '/deep er/', compresses: false });
    await page.addInitScript(limitFrameRate);
    await page.goto(`${host.url}#${LESSON}`);
    await expect(ui.alertOf(page)).toContainText(t('app.linkNoLesson'));
    await ui.pause(page);
    await page.waitForFunction(() => performance.getEntriesByName('prefetched').length > 0);
    if (serviceWorkers === 'allow')
      await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await run({ folder, ...host });
    await host.close();
    rmSync(folder, { recursive: true });
  },
});

async function visit(page: Page, url: string): Promise<void> {
  await page.goto('about:blank');
  await page.goto(url);
}

async function expectBuild(page: Page, version: string): Promise<void> {
  await expect(page.locator('html')).toHaveAttribute('data-build', version);
  await expect(ui.pictureOf(page).first()).toBeVisible();
}

test('the page, its search, applications and the HTML file work after one visit, if the host is down or does not answer', async ({
  page,
  site,
}) => {
  await site.close();
  await visit(page, site.url);
  await expectBuild(page, 'old');
  await ui.pause(page);
  await ui.search(page, 'PSYNC or full sync?');
  await expect(page.getByText('A full sync transfers the whole dataset')).toBeVisible();
  await page.keyboard.press('Escape');
  await ui.openEditor(page);
  await ui.expectProgramsToRun(page);
  await ui.shareButton(page).click();
  expect(readFileSync(await ui.saveHtmlFile(page), 'utf8')).toContain('<script id="archive"');

  const silent = createServer(() => {}).listen(Number(new URL(site.url).port), '127.0.0.1');
  try {
    await visit(page, site.url);
    await expectBuild(page, 'old');
  } finally {
    silent.close().closeAllConnections();
  }
});

test('the old build works during a deployment, and a new link opens right after it @costly', async ({
  page,
  site: { folder, url },
}) => {
  deploy(folder, 'new');
  const script = readdirSync(join(folder, 'assets')).find((name) => /^index-.*\.js$/.test(name));
  rmSync(join(folder, `assets/${script}`));
  await ui.command(page, t('topbar.compare'));
  await expect(page).toHaveURL(/#vs\d/);
  await visit(page, url);
  await expectBuild(page, 'old');

  deploy(folder, 'new');
  await visit(page, `${url}#${LESSON}`);

  await expect(ui.stepTextOf(page)).toBeVisible();
  await expectBuild(page, 'new');
});

test.describe('without a service worker, as over plain HTTP', () => {
  test.use({ serviceWorkers: 'block' });

  test('an outdated tab offers a reload for a missing part, and opens a new link @costly', async ({
    page,
    site,
  }) => {
    deploy(site.folder, 'new');
    await ui.command(page, t('topbar.compare'));
    await expect(page.getByRole('button', { name: t('app.reloadPage') })).toBeVisible();
    await expect(page.getByText('TypeError')).toHaveCount(0);

    await page.goto(`${site.url}#${LESSON}/2`);

    await expect(ui.stepTextOf(page)).toBeVisible();
    await expectBuild(page, 'new');
  });
});
