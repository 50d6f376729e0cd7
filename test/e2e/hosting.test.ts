/** The page under the conditions that docs/hosting.md and docs/embedding.md describe. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test as base } from '@playwright/test';
import { DIST } from '../../scripts/build/buildPage.mjs';
import { readText } from '../support/tidy/SourceFile.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test('a lesson accepts a typed command in the documented sandbox', async ({ page, complaints }) => {
  const sandbox = /## Embed code.*?must include `(.*?)`/s.exec(readText('docs/embedding.md'))?.[1];
  const body = `<iframe sandbox="${sandbox}" src="./?embed#one-server" width="1200" height="700"></iframe>`;
  await page.route('**/deck.html', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./deck.html');
  const frame = page.frameLocator('iframe');

  await frame.getByRole('textbox').fill('SET name Ada');
  await frame.getByRole('textbox').press('Enter');

  await expect(ui.storedKeysOf(frame)).toHaveText('name Ada');
  // Chromium warns because this test's deck has the same origin as the page.
  expect(complaints.splice(0)).toEqual([expect.stringContaining('can escape its sandboxing')]);
});

test('the focus returns from the inspector to the node list @costly', async ({ page }) => {
  await ui.openCluster(page);
  await ui.rowOf(page, 'B').click();
  await ui.backControlOf(page).click();

  await expect(page.locator('#node-panel nav :focus')).toBeVisible();
});

base(
  'the page explains that it needs a web server, only if its files do not load @costly',
  async ({ page }) => {
    const explanation = page.getByText('Slotscope needs a web server');
    await page.goto(pathToFileURL(join(DIST, 'index.html')).href);
    await expect(explanation).toBeVisible();

    // Without its scripts, the page stays as it is while they are being fetched.
    await page.route('**/*.js', (route) => route.abort());
    await page.goto('./');
    await expect(explanation).toBeHidden();
  },
);

test('the command palette opens the guide and the manual under a subpath @costly', async ({
  page,
  context,
}) => {
  await ui.openCluster(page);
  for (const name of ['guide', 'manual']) {
    await ui.search(page, name);
    const [opened] = await Promise.all([
      context.waitForEvent('page'),
      page.keyboard.press('Enter'),
    ]);
    await opened.waitForURL(`**/slotscope/${name}/index.html`);
    await page.bringToFront();
  }
});
