/** An exported image shows what the page shows, and contains nothing that the page hides. */
import { expect } from '@playwright/test';
import { exportedSvg, findDifferences } from './exportedSvg.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test.use({ viewport: { width: 1280, height: 720 }, openDocks: [], reducedMotion: 'reduce' });

test('a failover is exported with its piles, its hatching and the typed command @costly', async ({
  page,
}) => {
  await ui.openPaused(page, 'three', 9.6, [
    { atUs: 4_000_000, input: { type: 'replication.delay', delayUs: 2_000_000 } },
    { atUs: 7_000_000, input: { type: 'node.kill', node: 0 } },
  ]);
  await expect(ui.lostPileOfA(page)).toBeAttached();
  await expect(ui.timelineOf(page)).toContainText('Agreement');
  const command = ui.pictureOf(page).getByRole('textbox');
  await command.fill('SET name "Ada" 主节点');
  await command.blur();
  await ui.waitForCards(page);

  expect(await findDifferences(page)).toEqual([]);
});

test('a lesson is exported with its backlog, in the dark theme and in Chinese', async ({
  page,
}) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.goto('./?lang=zh#returner/3');
  await expect(ui.syncTransferOf(page)).toBeVisible();
  await expect(page.getByText('已暂停')).toBeVisible();

  expect(await findDifferences(page)).toEqual([]);
});

test('hidden text is absent from the markup, and visible text stays text', async ({ page }) => {
  await page.setContent(`<!doctype html>
    <style>
      .cut { width: 12.5ch; height: 20px; overflow: hidden; white-space: nowrap; font: 16px/20px monospace }
      .named { &::before { content: attr(data-name) } &::first-letter { text-transform: uppercase } }
    </style>
    <main id="main">
      <p>&lt;/script&gt; "a" &amp; 主节点</p>
      <input value="typed"> <input type="password" value="secret"> <input placeholder="hint">
      <input type="hidden" value="secret"> <input class="cut" value="long value of secret">
      <select><option>chosen<option>secret</select>
      <textarea class="cut">first row\n\nsecret</textarea>
      <p class="named" data-name="Name"></p> <p class="named">capital</p>
      <p hidden>secret</p> <p style="visibility: hidden">secret</p> <p style="opacity: 0">secret</p>
      <p style="color: transparent">secret</p> <p style="clip-path: inset(50%)">secret</p>
      <p data-no-picture>secret</p> <details><summary>folded</summary>secret<p>secret</p></details>
      <p class="cut">first line<br>secret</p> <p class="cut">123456789012 secret</p>
      <p class="cut" style="text-overflow: ellipsis">abcdefghijk secret</p>
      <div class="cut"><pre style="margin: -40px 0; font: inherit">secret\nsecret\nscrolled\nsecret</pre></div>
      <p style="width: 1px">😀😀</p>
      <svg height="20"><title>secret</title><text y="15">label</text><text y="45">secret</text></svg>
    </main>`);

  const svg = await exportedSvg(page);

  const texts = await page.evaluate((markup) => {
    const image = new DOMParser().parseFromString(markup, 'image/svg+xml');
    return [...image.querySelectorAll('text')].map((text) => text.textContent.trim());
  }, svg);
  expect(texts.join('|')).toBe(
    '</script> "a" & 主节点|typed|••••••|hint|long value o|chosen|first row|Name|Capital|folded|' +
      'first line|123456789012|abcdefghijk…|scrolled|😀|😀|label',
  );
  expect(svg).not.toContain('secret');
  expect(await exportedSvg(page)).toBe(svg);
});
