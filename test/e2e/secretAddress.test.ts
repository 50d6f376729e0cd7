/** The page never writes a recognized secret to the address bar or to a history entry. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import { builtInQuestion } from '../../src/analysis/runs/experiments/builtInQuestions.ts';
import { writeQuestionLink } from '../../src/model/formats/questions/questionLink.ts';
import { writePairLink } from '../../src/model/formats/runs/pairLink.ts';
import { STANDALONE_SETUP } from '../../src/model/formats/setup/sentinelSetup.ts';
import { expandSetup } from '../../src/model/formats/setup/expandSetup.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { test } from './fixtures.ts';
import { inputsIn, linkTo } from './linkTo.ts';
import { blockStorage, fillStorage } from './refuseStorage.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

const SAVED = /#saved\.[\w-]+$/;
const SECRET: TimedInput = {
  atUs: 1_000_000,
  input: { type: 'console.command', console: 0, node: 0, argv: ['AUTH', 'hunter2'], follow: false },
};
const KILL: TimedInput = { atUs: 4_000_000, input: { type: 'node.kill', node: 0 } };

/** Records everything that the page writes to the history, in an address or in a state. */
test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => {
    const written: unknown[] = [];
    Object.assign(window, { written });
    for (const name of ['pushState', 'replaceState'] as const) {
      const write = history[name].bind(history);
      history[name] = (...given) => {
        written.push(given);
        write(...given);
      };
    }
  });
});

/** Checks the present entry, and that no link that the page has written contains the password. */
async function expectSaved(page: Page): Promise<void> {
  await expect(page).toHaveURL(SAVED);
  expect(await page.evaluate(() => Object.keys(history.state as object))).toEqual(['savedId']);
  const written = String(await page.evaluate('JSON.stringify(written)'));
  expect(written).not.toMatch(/vs1\.|ask\./);
  expect(JSON.stringify(written.match(/s2\.[\w.-]+/g)?.map(inputsIn) ?? [])).not.toContain(
    'hunter2',
  );
}

test('a typed password stays out of the history, and only this browser opens the address', async ({
  page,
  context,
}) => {
  await ui.enter(
    await ui.openLab(page),
    'redis-server --requirepass hunter2 --daemonize yes; echo done',
  );
  await expectSaved(page);
  const address = page.url();
  await page.goto('./#learn/start');
  await expect(page).toHaveURL(/#learn\//);
  await page.goBack();
  await expectSaved(page);

  await page.reload();
  await ui.expectOutput(ui.terminalOf(page), /done/);
  const tab = await context.newPage();
  await tab.goto(address);
  await ui.expectOutput(ui.terminalOf(tab), /done/);

  await tab.goto('./#saved.of-another-browser');
  await expect(ui.alertOf(tab)).toContainText(t('app.linkSavedElsewhere'));
});

test('an opened link with a password leaves the address bar, and Share gives it on request @costly', async ({
  page,
}) => {
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: [SECRET, KILL] }, 5));
  await expectSaved(page);

  await page.reload();
  await expect(ui.nodeOf(page, 'A')).toContainText('killed');
  expect(inputsIn((await ui.share(page, { hasPasswords: true })).link)).toContainEqual(SECRET);
});

const PLAIN = expandSetup(STANDALONE_SETUP);
const PROTECTED = { ...PLAIN, config: { ...PLAIN.config, masterauth: 'hunter2' } };
const RUN = { setup: PLAIN, inputs: [SECRET] };
const PAIR = writePairLink({ pair: [RUN, RUN], offsetUs: 0 });
const NO_FAILURES = { name: '', label: '', failures: [], broken: [false] };

for (const [name, link] of [
  ['comparison', PAIR],
  ['question', `${writeQuestionLink(builtInQuestion('replicas', PROTECTED, []))}?draft`],
] as const)
  test(`a ${name} with a password has a saved address, which a reload opens @costly`, async ({
    page,
  }) => {
    await page.goto(`./#${link}`);
    await expectSaved(page);
    const shown = ui.dialogOf(page);

    await page.reload();
    await expect(shown).toBeVisible();
    await expect(page.getByText(t('app.linkSavedElsewhere'))).toBeHidden();
    await expectSaved(page);
  });

test("a test's address has placeholders for the passwords of its link", async ({ page }) => {
  const fields = Buffer.from(JSON.stringify(NO_FAILURES)).toString('base64url');
  await page.goto(`./#test.${fields}.${PAIR}`);
  await expect(ui.testPageOf(page)).toBeVisible();

  const shown = (): string =>
    Buffer.from(page.url().split('.').at(-1) ?? '', 'base64url').toString();
  await expect.poll(shown).toContain('xxxxxx1');
  expect(await page.evaluate('JSON.stringify(written)')).not.toContain(PAIR);
});

test('with blocked storage, a password stays out of the address, and Back works', async ({
  page,
}) => {
  await blockStorage(page);
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: [SECRET, KILL] }, 5));
  await expect(page.getByText(t('app.unsaved_run'))).toBeVisible();
  await expectSaved(page);

  await ui.openLab(page);
  await page.goBack();
  await expect(ui.nodeOf(page, 'A')).toContainText('killed');
  await expectSaved(page);
});

function asksBeforeLeaving(page: Page): Promise<boolean> {
  return page.evaluate(() => !dispatchEvent(new Event('beforeunload', { cancelable: true })));
}

/** Presses the notice's button, and returns the file. */
async function saveFromNotice(page: Page, kind: 'run' | 'runs'): Promise<string> {
  const button = page.getByRole('button', { name: t(`app.export_${kind}`) });
  await expect(button).toBeVisible();
  expect(await asksBeforeLeaving(page)).toBe(true);
  const file = await ui.downloadedText(page, () => button.click());
  await expect(page.getByText(t('notices.secrets'))).toBeVisible();
  await expect(button).toBeHidden();
  expect(await asksBeforeLeaving(page)).toBe(false);
  return file;
}

test('with full storage, a notice saves a run with a password after each change @costly', async ({
  page,
}) => {
  const terminal = await ui.openLab(page);
  await fillStorage(page);
  await ui.enter(terminal, 'export REDIS_PASSWORD=hunter2');
  await expectSaved(page);
  expect(await saveFromNotice(page, 'run')).toContain('hunter2');

  await ui.enter(terminal, 'echo later');
  expect(await saveFromNotice(page, 'run')).toContain('echo later');
});

test('a run that was not stored can be saved after another run is opened', async ({ page }) => {
  await page.addInitScript(
    'IDBObjectStore.prototype.put = () => { throw new DOMException("", "QuotaExceededError"); }',
  );
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: [SECRET, KILL] }, 5));
  await expect(page.getByText(t('app.unsaved_run'))).toBeVisible();
  await ui.openLab(page);
  expect(await saveFromNotice(page, 'run')).toContain('hunter2');
});

test('with blocked storage, a notice saves a question with a password @costly', async ({
  page,
}) => {
  await blockStorage(page);
  await page.goto(`./#${writeQuestionLink(builtInQuestion('replicas', PROTECTED, []))}?draft`);
  expect(await saveFromNotice(page, 'runs')).toContain('hunter2');
});

test("a user's lesson with a password stays out of its history entry @costly", async ({ page }) => {
  const documented =
    /```json\n([^`]+)/.exec(readFileSync('docs/reference/lesson-files.md', 'utf8'))?.[1] ?? '';
  const lesson = documented.replace('"config": {', '$& "masterauth": "hunter2",');
  await ui.openCluster(page);
  await ui.dropFile(page, lesson, 'lesson.json');
  const question = page.getByText('Which node will suspect A first?').first();
  await expect(question).toBeVisible();
  await expect.poll(() => page.evaluate('Object.keys(history.state)')).toEqual(['savedId']);
  expect(await page.evaluate('JSON.stringify(written)')).not.toContain('hunter2');

  await page.reload();
  await expect(question).toBeVisible();
});
