/** A lesson or a run leaves the page as slides, a video, a GIF or a picture. */
import { readFileSync } from 'node:fs';
import { expect, type Page } from '@playwright/test';
import sharp from 'sharp';
import { writeLesson } from '../../src/model/formats/lessons/writeLesson.ts';
import { recordedLesson } from '../support/recordedLesson.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ viewport: { width: 1366, height: 650 }, openDocks: [] });

const CAPTION = '</script><b>"主节点"&amp;';

async function shareRunAs(page: Page, form: 'video' | 'picture'): Promise<void> {
  await ui.shareButton(page).click();
  await ui.shareButtonOf(page, t(`share.as_${form}`)).click();
}

async function chooseRange(page: Page, from: string, to: string): Promise<void> {
  await page.getByRole('textbox', { name: t('export.toUs') }).fill(to);
  await page.getByRole('textbox', { name: t('export.fromUs') }).fill(from);
}

test('slides have a page for each step and each answer, and leave the learner’s progress alone @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.dropFile(page, writeLesson(recordedLesson(CAPTION)), 'mine.json');
  await expect(ui.stepTextOf(page)).toHaveText(CAPTION);
  await ui.shareLessonAs(page, 'slides');
  const slides = await ui.saveSlides(page, 'SVG');
  const [asking, step, answer] = await Promise.all(slides.map((one) => ui.textOfSvg(page, one)));

  expect(slides).toHaveLength(3);
  expect(asking).toContain(CAPTION);
  expect(asking).toContain('Whichnodetakesover?');
  expect(asking).toMatch(/Redis[\d.]+simulatedbySlotscope/);
  expect(asking).not.toContain('Newmaster');
  expect(step).toMatch(/A\/1haswon\..*Newmaster/);
  expect(step).toMatch(/\dkeys/);
  expect(step).not.toContain('Itsreplica');
  expect(answer).toContain('Itsreplica');
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1');
  expect(pdf.match(/\/MediaBox \[0 0 960 540\]/g)).toHaveLength(3);

  await page.keyboard.press('Escape');
  await expect(page.locator('iframe, [data-slides]')).toHaveCount(0);
  await page.reload();
  await expect(page.getByRole('group', { name: 'Which node takes over?' })).toBeVisible();
});

test('a video has the chosen length, can be cancelled, and does not move the run @costly', async ({
  page,
}) => {
  await ui.openAfterKill(page, 'A', 12);
  await shareRunAs(page, 'video');
  await expect(page.getByRole('combobox', { name: t('export.period') })).toContainText(
    'Failure of A',
  );
  await ui.shareButtonOf(page, '15 s').click();
  expect(await ui.statedLength(page)).toBe(15);
  await expect(page.getByText(/keeps 3 of the 7 steps/)).toBeVisible();
  await chooseRange(page, '11.8', '99');
  await expect(ui.alertOf(page)).toHaveText(t('export.badRange', { end: 12 }));
  await chooseRange(page, '11.8', '12');
  expect(await ui.statedLength(page)).toBe(15);
  await ui.shareButtonOf(page, t('export.makeVideo')).click();
  await expect(page.getByRole('progressbar', { name: t('export.progress') })).not.toHaveAttribute(
    'value',
    '0',
  );
  await ui.shareButtonOf(page, t('export.cancel')).click();
  await expect(page.locator('iframe')).toHaveCount(0);

  await ui.shareButtonOf(page, t('export.makeVideo')).click();
  const read = (video: HTMLVideoElement) => [video.videoWidth, video.videoHeight, video.duration];
  await page.locator('video').waitFor();
  await expect
    .poll(() => page.locator('video').evaluate(read))
    .toEqual([1280, 720, expect.closeTo(15)]);
  await page.keyboard.press('Escape');
  expect(await ui.clockOf(page)).toBe(12);
});

test('without WebCodecs, as on a plain HTTP address, the page offers a GIF, which can be square @costly', async ({
  page,
}) => {
  await page.addInitScript(() => {
    Reflect.deleteProperty(window, 'VideoEncoder');
    Object.defineProperty(window, 'isSecureContext', { value: false });
  });
  await ui.openAfterKill(page, 'A', 12);
  await shareRunAs(page, 'video');
  await chooseRange(page, '11.95', '12');
  await expect(page.getByText(t('export.noHttps'))).toBeVisible();
  await ui.shareButtonOf(page, t('export.square')).click();
  const lengthS = await ui.statedLength(page);
  await page.evaluate(() => {
    // A frame that is loaded as an image keeps its memory until a full garbage collection.
    HTMLImageElement.prototype.decode = () =>
      Promise.reject(new Error('a frame was loaded as an image'));
  });
  await ui.shareButtonOf(page, t('export.makeGif')).click();

  const {
    width,
    pageHeight,
    delay = [],
  } = await sharp(await ui.saveAs(page, 'GIF'), { animated: true }).metadata();
  expect([width, pageHeight]).toEqual([720, 720]);
  expect(delay.reduce((sum, ms) => sum + ms, 0) / 1_000).toBeCloseTo(lengthS);
});

test('a picture has the headline, the timeline and the typed command, without its password', async ({
  page,
}) => {
  await ui.openAfterKill(page, 'A', 12);
  await ui.consoleButton(page).click();
  await ui.type(page, 'CONFIG SET masterauth hunter2');
  await shareRunAs(page, 'picture');
  await expect(page.getByRole('note')).toHaveText(t('passwords.replaced'));

  const text = await ui.textOfSvg(page, readFileSync(await ui.saveAs(page, 'SVG')));
  for (const part of ['A/1replacedA', 'Detection', 'CONFIGSETmasterauth', 'simulatedbySlotscope'])
    expect(text).toContain(part);
  expect(text).not.toContain('hunter2');
  expect(await sharp(await ui.saveAs(page, 'PNG')).metadata()).toMatchObject({
    width: 2560,
    height: 1440,
  });
});
