/** With its default buttons, no export of the page contains a password. */
import { readFileSync } from 'node:fs';
import { gunzipSync, inflateRawSync } from 'node:zlib';
import { expect, type Page } from '@playwright/test';
import * as fc from 'fast-check';
import { builtInQuestion } from '../../src/analysis/runs/experiments/builtInQuestions.ts';
import { packBranch } from '../../src/model/formats/lessons/recordedBranches.ts';
import { writeLesson } from '../../src/model/formats/lessons/writeLesson.ts';
import { writeQuestionLink } from '../../src/model/formats/questions/questionLink.ts';
import { writePairLink } from '../../src/model/formats/runs/pairLink.ts';
import type { TimedInput } from '../../src/model/protocol/WorldInput.ts';
import { findPlanted, plantedPasswords } from '../support/plantedPasswords.ts';
import { recordedLesson, RUN } from '../support/recordedLesson.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({
  openDocks: [],
  reducedMotion: 'reduce',
  permissions: ['clipboard-read', 'clipboard-write'],
});

const seed = Number(process.env['SLOTSCOPE_SEED'] ?? 1);
const [[PASSWORD = ''] = []] = await fc.sample(plantedPasswords(1, ['', '-Tail']), {
  numRuns: 1,
  seed,
});
const PLACEHOLDER = '1'.padStart(PASSWORD.length, 'x');
const argv = ['CONFIG', 'SET', 'masterauth', PASSWORD];
const INPUTS: readonly TimedInput[] = [
  { atUs: 3_000_000, input: { type: 'console.command', console: 0, node: 0, argv, follow: false } },
  ...RUN.inputs,
];

/** Searches a text, and the data of every kind of link in it. */
function expectMasked(text: string): void {
  const decoded = [...text.matchAll(/\b(?:([slf]\d|vs1)\.\w+|ask)\.([\w-]{40,})/g)].map(
    ([, kind = 'vs1', data = '']) => {
      const bytes = Buffer.from(data, 'base64url');
      return (kind === 'vs1' ? bytes : inflateRawSync(bytes)).toString();
    },
  );
  const whole = [text, ...decoded].join('\n');
  expect(findPlanted(whole)).toEqual([]);
  expect(whole.includes(PLACEHOLDER)).toBe(true);
}

const pressInDialog = (page: Page, name: string) =>
  ui.buttonOf(page.getByRole('dialog').last(), name).click();

async function copied(page: Page, name: string): Promise<string> {
  await page.evaluate(() => navigator.clipboard.writeText(''));
  await pressInDialog(page, name);
  const read = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(read).not.toBe('');
  return read();
}

async function expectLinkAndFiles(page: Page): Promise<void> {
  await expect(ui.dialogOf(page)).toContainText(t('passwords.replaced'));
  expectMasked(await copied(page, t('share.copy')));
  expectMasked(await ui.downloadedText(page, () => pressInDialog(page, t('share.save'))));
  await pressInDialog(page, t('share.as_figure'));
  expectMasked(await copied(page, t('share.copyEmbed')));
  await pressInDialog(page, t('share.embedWhole'));
  expectMasked(await copied(page, t('share.copyEmbed')));
  const html = readFileSync(await ui.saveHtmlFile(page), 'utf8');
  const [, archive = ''] = /<script id="archive"[^>]*>([^<]+)/.exec(html) ?? [];
  const { content } = JSON.parse(gunzipSync(Buffer.from(archive, 'base64')).toString());
  expectMasked(html.replace(archive, JSON.stringify(content)));
}

test("a run's link, files, figure, embed code and picture", async ({ page }) => {
  await ui.openPage(page, `${linkTo({ scenario: 'three', inputs: INPUTS }, 5)}?console`);
  await expect(page.getByText(PASSWORD).first()).toBeVisible();
  await ui.shareButton(page).click();
  await expectLinkAndFiles(page);

  await pressInDialog(page, t('share.as_picture'));
  const picture = await ui.textOfSvg(page, readFileSync(await ui.saveAs(page, 'SVG')));
  expect(findPlanted(picture)).toEqual([]);
  expect(picture).toContain('masterauth***');
  await ui.closeDialog(page);
  await expect(page.getByText(PASSWORD).first()).toBeVisible();
});

test("a lesson's link, files, figure, embed code, slides and assignment @costly", async ({
  page,
}) => {
  const lesson = recordedLesson(`The password is ${PASSWORD}.`);
  await ui.shareLesson(
    page,
    writeLesson({ ...lesson, branches: [packBranch({ ...RUN, inputs: INPUTS })] }),
  );
  await expectLinkAndFiles(page);

  await pressInDialog(page, t('share.as_slides'));
  expectMasked((await ui.saveSlides(page, 'SVG')).join());

  await pressInDialog(page, t('share.as_link'));
  await pressInDialog(page, t('share.assign'));
  const field = ui.assignmentLinkField(page);
  await expect(field).toHaveValue(/#hw1\./);
  expectMasked(await field.inputValue());
});

const PROTECTED = { ...RUN.setup, config: { ...RUN.setup.config, masterauth: PASSWORD } };
const PAIRED = { setup: RUN.setup, inputs: INPUTS };

for (const [name, link] of [
  ['comparison', writePairLink({ pair: [PAIRED, PAIRED], offsetUs: 0 })],
  ['question', `${writeQuestionLink(builtInQuestion('replicas', PROTECTED, []))}?draft`],
])
  test(`a ${name}'s link`, async ({ page }) => {
    await page.goto(`./#${link}`);
    await ui.copyLinkButton(page).click();
    await expect(page.getByText(t('passwords.replaced'))).toBeVisible();

    expectMasked(await copied(page, t('runs.copyLink')));
  });

test('the page asks if placeholders would change the run', async ({ page }) => {
  const terminal = await ui.openLab(page);
  const start = 'redis-server --requirepass plum --daemonize yes; sleep 1';
  await ui.enter(terminal, `${start}; redis-cli -a $(echo pl)um ping`);
  await ui.expectOutput(terminal, /PONG/);

  await ui.shareButton(page).click();

  await expect(ui.dialogOf(page)).toContainText(t('passwords.wouldChange'));
  await expect(ui.shareLinkOf(page)).toBeHidden();
  await pressInDialog(page, t('passwords.include'));
  await expect(ui.shareLinkOf(page)).toHaveValue(/#s2\./);
});
