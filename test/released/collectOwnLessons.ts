/**
 * Collects what release ae07a300e added: lesson links and drafts, an assignment of own lessons with its
 * result, a file of work, and questions with factors.
 */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { decodeLessonLink } from '../../src/model/formats/lessons/lessonLink.ts';
import { streamCodec } from '../../src/model/formats/runs/streamCodec.ts';
import { test } from '../e2e/fixtures.ts';
import { fillStorage } from '../e2e/refuseStorage.ts';
import { like, t } from '../e2e/strings.ts';
import * as ui from '../e2e/ui.ts';
import { keep } from './keep.ts';
import { readKept } from './keptRuns.ts';
import { playedLesson } from './playedLesson.ts';
import { keepLink, keepQuestion, openWith, storageOf } from './releasedPage.ts';
import { checkoutOfRelease, nameOfRelease } from './siteSetup.ts';

test.use({ reducedMotion: 'reduce' });

const RUNS: Readonly<Record<string, [settings: string, faults: string[], atS: number]>> = {
  stalledWrites: ['rate 50', ['3 cut A from A/1', '3.3 kill A', '3.5 heal'], 12],
  powerCycle: [
    'rate 50',
    ['3 cut A from A/1', '3.5 power off A', '4 power on A', '4.2 heal', '6 kill B'],
    14,
  ],
};

for (const [name, [settings, faults, atS]] of Object.entries(RUNS))
  test(name, async ({ page }) => {
    await openWith(page, settings, faults, atS);
    await keepLink(page, name);
  });

async function whenEdited(page: Page): Promise<void> {
  const editor = page.getByRole('region', { name: 'Lesson editor' });
  await expect(editor).toHaveAttribute('aria-busy', 'false');
}

async function keepLesson(page: Page, name: string): Promise<void> {
  await expect(ui.shareLinkOf(page)).toHaveValue(/#l1\./);
  const link = /#([\w.-]+)/.exec(await ui.shareLinkOf(page).inputValue())?.[1] ?? '';
  const lesson = await decodeLessonLink(link, streamCodec);
  if (!lesson.ok) throw new Error(lesson.error.text);
  keep(`lessonLinks/${name}.json`, { link, played: await playedLesson(lesson.value) });
}

async function finishLesson(page: Page): Promise<void> {
  await expect(async () => {
    const state = await ui.lessonBarOf(page).getAttribute('data-state');
    if (state !== 'end') await page.keyboard.press(state === 'question' ? '1' : 'PageDown');
    await expect(ui.lessonBarOf(page)).toHaveAttribute('data-state', 'end', { timeout: 300 });
  }).toPass({ intervals: [0] });
}

test('twoSitesLesson', async ({ page }) => {
  await ui.shareLesson(page, ui.TWO_SITES);
  await keepLesson(page, 'twoSites');
});

async function editLesson(page: Page): Promise<void> {
  const faults = ['2 delay replication by 300 ms', '4 A> -c SET user:3 Ada', '4.1 kill A'];
  await openWith(page, 'rate 50', faults, 12);
  await ui.command(page, 'Make a lesson');
  await whenEdited(page);
  await page.getByRole('textbox', { name: 'Title of the lesson' }).fill('Lag 复制延迟');
  await ui.editorStepsOf(page).last().click();
  await whenEdited(page);
  await page
    .getByRole('textbox', { name: /^Caption of step/ })
    .fill('{lostWrites} writes are lost.');
  await ui.editorStepsOf(page).nth(1).click();
  await whenEdited(page);
  await ui.press(page, 'Ask a question');
  await ui
    .dialogOf(page)
    .getByRole('button', { name: /lost|survive/i })
    .first()
    .click();
  await whenEdited(page);
  await ui.press(page, 'Again with a change…');
  await page.getByRole('textbox', { name: 'New value (ms)' }).fill('3000');
  await ui.press(page, 'Run again');
  await expect(page.getByText('Branch 2').first()).toBeVisible();
  await whenEdited(page);
  keep('drafts.json', { address: page.url().split('#')[1], storage: await storageOf(page) });
  await ui.press(page, 'Share…');
  await keepLesson(page, 'edited');
}

test('ownHomework', async ({ page, browser }) => {
  await editLesson(page);
  await ui.shareLesson(page, readKept(`${nameOfRelease()}/stalledWrites.lesson.json`));
  await keepLesson(page, 'stalledWrites');
  await ui.press(page, t('share.assign'));
  await page.getByLabel('Title (optional)').fill('Week 4 第四周');
  await page.getByRole('checkbox', { name: 'Lag 复制延迟' }).check();
  const field = page.getByRole('textbox', { name: t('homework.link') });
  await expect(field).toHaveValue(/\.l1\..*\.l1\./);
  const link = (await field.inputValue()).split('#')[1];

  const student = await (await browser.newContext({ reducedMotion: 'reduce' })).newPage();
  await student.goto(await field.inputValue());
  await ui.studentNameField(student).fill('Ada 王小明');
  await student.keyboard.press('Enter');
  await ui.startHomeworkButton(student).first().click();
  await finishLesson(student);
  await ui.press(student, like('handIn.next'));
  await expect(ui.lessonBarOf(student)).not.toHaveAttribute('data-state', 'end');
  // The page offers a file of work once the browser refuses to store it.
  const free = await fillStorage(student);
  await finishLesson(student);
  keep('work.json', await ui.downloadedText(student, () => ui.press(student, t('app.saveWork'))));
  await free();
  await ui.dropFile(student, readKept(`${nameOfRelease()}/work.json`));
  await ui.toAssignmentButton(student).click();
  const handedIn = ui.handInOf(student).getByRole('textbox');
  await expect(handedIn).toHaveValue(/SLOTSCOPE/);
  const result = await handedIn.inputValue();
  const storage = await storageOf(student);

  await page.goto('./#class-table');
  await page.reload();
  await expect(ui.classTableOf(page)).toBeVisible();
  await ui.paste(page, result);
  await expect(ui.buttonOf(ui.classTableOf(page), like('marks.solved'))).toHaveCount(2);
  const csv = await ui.downloadedText(page, () => ui.press(page, like('homework.exportCsv')));
  keep('ownHomework.json', { link, result, storage, lecturerStorage: await storageOf(page), csv });
});

test('factorsQuestion', async ({ page }) => {
  await keepQuestion(page, 'factors');
  const command = join(checkoutOfRelease(), 'bin/slotscope.mjs');
  const file = join('test/released', nameOfRelease(), 'questions/factors.json');
  const args = [command, 'try', file, '--workers', '1', '--csv'];
  keep('try/factors.csv', execFileSync(process.execPath, args, { encoding: 'utf8' }));
});
