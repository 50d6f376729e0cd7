/** A user's lesson travels in a link, a QR code, an embed and an assignment. */
import { expect, type Page } from '@playwright/test';
import jsQR from 'jsqr';
import type { Lesson } from '../../src/model/formats/lessons/Lesson.ts';
import { encodeLessonLink } from '../../src/model/formats/lessons/lessonLink.ts';
import { writeLesson } from '../../src/model/formats/lessons/writeLesson.ts';
import { streamCodec } from '../../src/model/formats/runs/streamCodec.ts';
import { recordedLesson } from '../support/recordedLesson.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ viewport: { width: 1280, height: 720 }, openDocks: [] });

const CAPTION = '<img src=x onerror="document.title=1"> {user}:1 主节点';

async function linkOf(lesson: Lesson): Promise<string> {
  const link = await encodeLessonLink(lesson, streamCodec);
  return link.ok ? link.value : '';
}

async function skipToEnd(page: Page): Promise<void> {
  const bar = ui.lessonBarOf(page);
  await expect(async () => {
    // The page checks and presses in one task, because a press after the end would leave the lesson.
    await bar.evaluate(({ dataset }) => {
      if (dataset['state'] === 'moving')
        dispatchEvent(new KeyboardEvent('keydown', { key: 'PageDown' }));
    });
    await expect(bar).toHaveAttribute('data-state', 'end', { timeout: 300 });
  }).toPass();
}

test('a link plays its lesson as its author’s text, and a show of hands is drawn beside the result @costly', async ({
  page,
}) => {
  const link = await linkOf(recordedLesson(CAPTION));
  await page.goto(`./#${link}`);
  await expect(ui.stepTextOf(page)).toHaveText(CAPTION);
  await expect(page.getByText(t('lesson.authorsText'))).toBeVisible();

  await page.keyboard.press('z');
  await page.getByRole('button', { name: t('lesson.handsUp') }).click();
  const counts = page.getByRole('spinbutton');
  await expect(counts).toHaveCount(2);
  await page.keyboard.type('17');
  await expect(counts.first()).toHaveValue('17');
  await counts.last().fill('21');
  await page.keyboard.press('ArrowRight');
  await expect(counts).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await expect(counts.last()).toHaveValue('21');
  await counts.first().fill('7');
  await page.keyboard.press('PageDown');
  await skipToEnd(page);
  const hands = page.getByRole('list', { name: t('lesson.handsUp') }).getByRole('listitem');
  await expect(hands).toHaveText(['B7', 'Its replica21']);
  await expect(hands.last()).toHaveAttribute('data-correct');

  await expect(page).toHaveURL(new RegExp(`#l1\\.[\\w.-]+/2$`));
  await page.reload();
  await expect(ui.stepTextOf(page)).toHaveText('A/1 has won.');
  await expect(hands).toHaveText(['B7', 'Its replica21']);
});

test('the QR code of a link with 2,000 characters can be read from a screenshot @costly', async ({
  page,
}) => {
  let seed = 1;
  const noise = Array.from({ length: 1_720 }, () =>
    ((seed = (seed * 48_271) % 2_147_483_647) % 36).toString(36),
  );
  await page.goto(
    `./#${await linkOf({ ...recordedLesson(), knows: { en: noise.join(''), zh: '' } })}`,
  );
  await expect(ui.stepTextOf(page)).toBeVisible();
  await ui.openLessonShare(page);
  await expect(ui.shareLinkOf(page)).toHaveValue(/#l1\./);
  const link = await ui.shareLinkOf(page).inputValue();
  expect(link.length).toBeGreaterThan(2_000);
  await expect(ui.linkLimitsOf(page)).toContainText(like('share.longLink'));

  await ui.qrButton(page).click();
  await expect(ui.qrCodeOf(page)).toBeVisible();
  const grey = await page.evaluate(
    async (png) => {
      const image = await createImageBitmap(
        new Blob([Uint8Array.from(atob(png), (one) => one.charCodeAt(0))]),
      );
      const canvas = new OffscreenCanvas(1280, 720).getContext('2d')!;
      canvas.drawImage(image, 0, 0);
      const greens = canvas.getImageData(0, 0, 1280, 720).data.filter((_, at) => at % 4 === 1);
      return Array.from(greens, (one) => String.fromCharCode(one)).join('');
    },
    (await page.screenshot()).toString('base64'),
  );
  const pixels = Uint8ClampedArray.from({ length: 4 * grey.length }, (_, at) =>
    grey.charCodeAt(at >> 2),
  );
  expect(jsQR(pixels, 1280, 720)?.data).toBe(link);
});

test('a damaged link names its cause, and a lesson with a password stays out of the address bar', async ({
  page,
}) => {
  await page.goto(`./#${(await linkOf(recordedLesson())).slice(0, -30)}`);
  await expect(ui.alertOf(page)).toContainText(t('app.linkBad'));

  await ui.dropFile(page, writeLesson(recordedLesson('AUTH hunter22')));
  await expect(ui.stepTextOf(page)).toHaveText('AUTH hunter22');
  await expect(page).toHaveURL(/#saved\./);
  await ui.openLessonShare(page);
  await expect(ui.dialogOf(page)).toContainText(t('passwords.replaced'));
});

test('an embedded lesson starts with a click anywhere, or with a key @costly', async ({ page }) => {
  const play = ui.buttonOf(page, t('topbar.play'));
  await page.goto(`./?embed#${await linkOf(recordedLesson())}`);
  await expect(ui.stepTextOf(page)).toHaveText('A is killed.');
  await page.mouse.click(40, 300);
  await expect(play).toBeHidden();

  await page.reload();
  await expect(ui.lessonBarOf(page)).toHaveAttribute('data-state', 'question');
  await expect(play).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(play).toBeHidden();
});

test('an assignment carries a lesson to a student, and the class table judges the result @costly', async ({
  page,
  browser,
}) => {
  await ui.openCluster(page);
  await ui.dropFile(page, writeLesson(recordedLesson()));
  await expect(ui.stepTextOf(page)).toBeVisible();
  await ui.openLessonShare(page);
  await page.getByRole('button', { name: t('share.assign') }).click();
  const field = ui.assignmentLinkField(page);
  await expect(field).toHaveValue(/#hw1\.\w+\.l1\./);

  const student = await (await browser.newContext()).newPage();
  await student.goto(await field.inputValue());
  await ui.studentNameField(student).fill('Ada');
  await student.keyboard.press('Enter');
  await ui.startHomeworkButton(student).click();
  await expect(ui.lessonBarOf(student)).toHaveAttribute('data-state', 'question');
  await student.reload();
  await student.getByRole('button', { name: 'Its replica' }).click();
  await skipToEnd(student);
  await ui.toAssignmentButton(student).click();
  const result = ui.handInOf(student).getByRole('textbox');
  await expect(result).toHaveValue(/SLOTSCOPE/);
  const text = await result.inputValue();
  await student.context().close();

  await page.goto('./#class-table');
  await page.reload();
  await expect(ui.classTableOf(page)).toBeVisible();
  await ui.paste(page, text);
  const row = ui.classTableOf(page).getByRole('row', { name: 'Ada' });
  await expect(ui.buttonOf(row, like('marks.solved'))).toBeVisible();
});

test('the query chooses the language, and an early action keeps the question @costly', async ({
  page,
}) => {
  await page.goto('./?lang=zh#moving');
  await expect(ui.stepTextOf(page)).toContainText('主节点');
  await page.goto('./#moving');
  const question = page.getByText('Do commands fail while slots migrate?');
  await page.getByRole('button', { name: 'Add a shard' }).click();
  await expect(page.locator('[data-node="3"]')).toBeAttached();
  await expect(ui.lessonBarOf(page)).toHaveAttribute('data-state', 'question');
  await expect(question).toBeVisible();
  await page.getByRole('button', { name: 'no commands fail' }).click();
  await expect(ui.lessonBarOf(page)).toHaveAttribute('data-state', 'moving');
});

test('the bare address of Learn opens the questions @costly', async ({ page }) => {
  await page.goto('./#learn');

  await expect(page).toHaveURL(/#learn\/questions$/);
  await expect(ui.dialogOf(page)).toBeVisible();
  await expect(ui.alertOf(page)).toBeHidden();
});
