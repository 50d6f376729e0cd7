/** The HTML file from *Share* plays from the disk, without a network. */
import { createHash } from 'node:crypto';
import { readFileSync, readdirSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Script } from 'node:vm';
import { expect, test as base, type Page } from '@playwright/test';
import { DIST } from '../../scripts/build/buildPage.mjs';
import { collectChunks } from '../../src/page/views/dialogs/share/htmlFile/collectChunks.ts';
import {
  toPageModules,
  toWorkerScript,
} from '../../src/page/views/dialogs/share/htmlFile/convertChunks.ts';
import type { FileKit } from '../../src/page/views/dialogs/share/htmlFile/FileKit.ts';
import {
  chunksOf,
  PARTS,
  type HtmlFilePart,
} from '../../src/page/views/dialogs/share/htmlFile/fileParts.ts';
import { saleLink } from './applicationLink.ts';
import { ask, EXPOSE_WORKER } from './exposeWorker.ts';
import { limitFrameRate } from './fixtures.ts';
import { likeChinese, t } from './strings.ts';
import * as ui from './ui.ts';

const MARKUP = `</script><!-- "double" 'single' <b>$& 主节点`;

/** `reader` is a page without a network. It may make no request, and report no error. */
const test = base.extend<{ reader: Page }>({
  reader: async ({ browser, context: site }, run) => {
    const context = await browser.newContext({ offline: true });
    for (const one of [site, context]) {
      await one.addInitScript(limitFrameRate);
      await one.addInitScript(EXPOSE_WORKER);
    }
    const complaints: string[] = [];
    context.on('console', (message) => complaints.push(message.text()));
    context.on('weberror', (event) => complaints.push(event.error().message));
    context.on('request', (request) => {
      if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url()))
        complaints.push(request.url());
    });
    await run(await context.newPage());
    await context.close();
    expect(complaints).toEqual([]);
  },
});

test('a lesson plays to its end, keeps its texts, and names what the file lacks @costly', async ({
  page,
  reader,
}) => {
  const lesson = JSON.parse(ui.TWO_SITES);
  lesson.title = MARKUP;
  lesson.steps[0].text = `${MARKUP} AUTH hunter22`;
  await ui.shareLesson(page, JSON.stringify(lesson));
  await expect(ui.linkLimitsOf(page)).toContainText(
    t('share.reach_computer', { host: new URL(page.url()).hostname }),
  );
  const file = await ui.saveHtmlFile(page);
  await expect(ui.dialogOf(page)).toContainText(t('passwords.replaced'));

  await reader.goto(file.href);
  await expect(ui.stepTextOf(reader)).toContainText(MARKUP);
  await expect(reader).toHaveTitle(MARKUP);
  await expect(reader.getByRole('contentinfo')).toContainText(
    t('share.fileFooter', { servers: 'Redis 8.8' }),
  );
  await expect(reader.locator('#licenses')).toContainText('react-dom');
  await expect
    .poll(() => reader.evaluate(ui.advanceLesson), { intervals: [100] })
    .toBe(`end: ${ui.TWO_SITES_END}`);

  await ui.openSearch(reader);
  await expect(reader.getByText(t('notices.leftOut'))).toBeVisible();
  await ui.moreButton(reader).click();
  await expect(ui.menuItemOf(reader, t('topbar.help'))).toBeVisible();
  await expect(reader.locator('a[href]:not([href^="#"])')).toHaveCount(0);
  expect(reader.url()).toBe(file.href);
  expect((await reader.context().storageState()).origins).toEqual([]);
});

test('a kill gives the same state as in the page, also in a sandboxed frame @costly', async ({
  page,
  reader,
}) => {
  const hashAfterKill = async (one: Page): Promise<string> => {
    await ui.kill(one, 'B');
    await ask(one, 'transport.pause', null);
    await ask(one, 'transport.seek', { atUs: 12_000_000 });
    await expect(ui.nodeOf(one, 'B/1')).toContainText('master');
    return ask(one, 'run.hash', null);
  };
  await ui.openCluster(page);
  await ui.shareButton(page).click();
  const file = await ui.saveHtmlFile(page);
  await page.keyboard.press('Escape');

  await reader.goto(file.href);
  await expect.poll(() => ui.clockOf(reader)).toBe(4);
  expect(await hashAfterKill(reader)).toBe(await hashAfterKill(page));
  await reader.getByRole('button', { name: t('app.startAgain') }).press('Enter');
  await expect(ui.nodeOf(reader, 'B')).toContainText('up');

  const course = new URL('course.html', file);
  writeFileSync(
    course,
    `<iframe sandbox="allow-scripts" width="960" height="640" src="${file.href}">`,
  );
  await reader.goto(course.href);
  await expect(ui.clockLabelOf(reader.frameLocator('iframe'))).toContainText('00:04.0');
});

test('a Chinese run with an application and the shell, which is too long for a link, is below 5 MB @costly', async ({
  page,
  reader,
}) => {
  const terminalIn = (one: Page) =>
    one.getByRole('region', { name: likeChinese('workbench.terminal') });
  await ui.openPage(page, `${saleLink(3)}?lang=zh`);
  for (const seed of 'abcdef') {
    const noise = createHash('shake256', { outputLength: 9_000 }).update(seed).digest('base64');
    await ask(page, 'input.give', { type: 'terminal.type', terminal: 1, text: `# ${noise}` });
  }
  await ui.press(page, likeChinese('topbar.share'));
  await expect(ui.dialogOf(page)).toContainText(likeChinese('share.tooLong'));
  const file = await ui.saveHtmlFile(page);
  expect(statSync(file).size).toBeLessThan(5_000_000);

  await reader.goto(file.href);
  await ui.buttonOf(reader, likeChinese('topbar.play')).last().click();
  await ui.enter(terminalIn(reader), 'echo $((6 * 7))');
  await ui.expectOutput(terminalIn(reader), /42/);
  expect((await ask(reader, 'run.attach', null)).summary.application).toBeDefined();
});

test('a tab that opened before the site was built can save a file @costly', async ({
  page,
  reader,
}) => {
  const html = readFileSync(join(DIST, 'index.html'), 'utf8');
  const body = html.replace(/<body.*?>/, '<body>').replace(/<link[^>]*id="opening".*?>/, '');
  await page.route('./', (route) => route.fulfill({ body, contentType: 'text/html' }), {
    times: 1,
  });
  await ui.openCluster(page);
  await expect(page.locator('body')).not.toHaveAttribute('data-file-kit');
  await ui.shareButton(page).click();

  await reader.goto((await ui.saveHtmlFile(page)).href);

  await expect.poll(() => ui.clockOf(reader)).toBe(4);
});

base('every chunk of the build can be converted, and each part names existing chunks', async () => {
  const assets = join(DIST, 'assets');
  const names = readdirSync(assets);
  const read = async (name: string) => new Blob([readFileSync(join(assets, name))]);
  const kit = JSON.parse(
    await (await read(names.find((name) => name.startsWith('fileKit-')) ?? '')).text(),
  ) as FileKit;
  const parts = Object.keys(PARTS) as HtmlFilePart[];

  const chunks = names.map((name) => name.replace(/-[\w-]{8}\.js$/, ''));
  expect(chunks).toEqual(expect.arrayContaining(parts.flatMap(chunksOf)));
  const worker = toWorkerScript(await collectChunks(kit.worker, parts, read), kit.worker.entry);
  expect(() => new Script(worker)).not.toThrow();
  const page = Object.values(toPageModules(await collectChunks(kit.page, parts, read)));
  expect(
    page.flat().flatMap((code) => code.match(/(from|import)\(?["'`]\.\/.{40}/g) ?? []),
  ).toEqual([]);
});
