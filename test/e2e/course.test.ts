/** Tests a teacher's own course site, built in the same way as by the GitHub Pages workflow. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { startStaticServer } from '../../bin/staticServer.mjs';
import { buildPart, DIST } from '../../scripts/build/buildPage.mjs';
import { IS_DIST_PUBLISHED, PUBLISHED_ENV } from '../published/publishedSite.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

let site = DIST;

test.beforeAll(async () => {
  if (IS_DIST_PUBLISHED) return;
  test.setTimeout(540_000);
  site = test.info().outputPath('site');
  for (const part of ['playground', 'site'] as const)
    expect(await buildPart(part, { outDir: site, env: PUBLISHED_ENV })).toBe(true);
});

test('lessons, the guide and the manual have preview pictures, and the site has a sitemap', () => {
  const url = PUBLISHED_ENV.SLOTSCOPE_URL_OF;
  const read = (path: string): string => readFileSync(join(site, path), 'latin1');

  for (const path of ['l/week-one.html', 'guide/lost-writes.html', 'manual/hosting.html']) {
    const [, picture = ''] = /"og:image" content="(.*?)"/.exec(read(path)) ?? [];
    expect(picture).toContain(url);
    expect(read(picture.slice(url.length)).slice(1, 4)).toBe('PNG');
  }
  expect(read('sitemap.xml')).toContain(`${url}manual/hosting.html`);
  expect(read('404.html')).toContain(`href="${url}guide/"`);
});

test("a course's lessons and runs are listed first, with links, thumbnails and teaching plans", async ({
  page,
}) => {
  const server = await startStaticServer({ folder: site, basePath: '/fork/' });

  try {
    await page.goto(server.url);
    const sheet = await ui.openLearn(page);
    await expect(sheet).toContainText('Databases II 0 of 1');
    await ui.press(sheet, 'Open the course');
    await expect(sheet.getByRole('heading', { name: 'Databases II' })).toBeVisible();
    await expect(sheet.getByRole('region', { name: 'Lessons' })).toContainText('What is <Redis>?');
    await ui.press(sheet, /^The night B died .* of errors on B/);
    await expect(ui.rowOf(page, 'B')).toContainText('killed');

    await page.goto(`${server.url}l/week-one.html`);
    await expect(page.getByText('Welcome to our course.')).toBeVisible();
    await expect(page).toHaveURL(/fork\/#week-one$/);

    await page.keyboard.press('g');
    await ui.openLearnTab(page, 'For lecturers');
    const opened = page.context().waitForEvent('page');
    await sheet.getByRole('link', { name: 'Teaching plans' }).click();
    const plans = await opened;
    await expect(plans.getByRole('link', { name: 'Who takes over' })).toHaveJSProperty(
      'href',
      `${server.url}#takeover`,
    );
  } finally {
    await page.goto('about:blank');
    await server.close();
  }
});
