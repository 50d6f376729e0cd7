/** Reads whole videos with FFmpeg, and compares their frames with the page's own steps. */
import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test, type Page } from '@playwright/test';
import sharp from 'sharp';
import { EXERCISES } from '../../src/content/lessons/courses.ts';
import { FAILOVER_LESSON } from '../../tools/measure/lessonVideo.ts';
import { sampleOf } from '../support/sampleOf.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ viewport: { width: 1280, height: 720 } });
test.setTimeout(900_000);

async function openLesson(page: Page): Promise<void> {
  await ui.openCluster(page);
  await ui.dropFile(page, JSON.stringify(FAILOVER_LESSON), 'failover.json');
}

function probe(path: string): unknown {
  const entries = ['-show_entries', 'stream=width,height:format=duration', '-of', 'csv=p=0'];
  const output = execFileSync('ffprobe', ['-v', 'error', ...entries, path], { encoding: 'utf8' });
  return output
    .trim()
    .split(/[,\s]+/)
    .map(Number);
}

const SMALL = { width: 320, height: 180 };

/** Returns a video's frames, scaled down, two for each second. */
function framesOf(path: string): Buffer[] {
  const filter = `fps=2,scale=${SMALL.width}:${SMALL.height}:flags=lanczos`;
  const flags = [
    '-v',
    'error',
    '-i',
    path,
    '-vf',
    filter,
    '-f',
    'rawvideo',
    '-pix_fmt',
    'rgb24',
    '-',
  ];
  const all = execFileSync('ffmpeg', flags, { maxBuffer: 2 ** 28 });
  const size = SMALL.width * SMALL.height * 3;
  return Array.from({ length: all.length / size }, (_, at) =>
    all.subarray(at * size, (at + 1) * size),
  );
}

function differingShare(one: Buffer, other: Buffer): number {
  return one.filter((byte, at) => Math.abs(byte - (other[at] ?? 0)) > 40).length / one.length;
}

test('a video rests on each slide, and a slow computer makes the same frames', async ({ page }) => {
  test.skip(spawnSync('ffprobe', ['-version']).status !== 0, 'FFmpeg is not installed');
  await openLesson(page);
  await ui.shareLessonAs(page, 'slides');
  const slides = await ui.saveSlides(page, 'PNG');
  await ui.shareButtonOf(page, t('share.as_video')).click();
  const lengthS = await ui.statedLength(page);
  await ui.shareButtonOf(page, t('export.makeVideo')).click();
  const video = await ui.saveAs(page, 'MP4');
  expect(probe(video)).toEqual([1280, 720, lengthS]);
  const frames = framesOf(video);
  for (const slide of slides) {
    const pixels = await sharp(slide).resize(SMALL).removeAlpha().raw().toBuffer();
    expect(frames.filter((frame) => differingShare(frame, pixels) < 0.001).length).toBeGreaterThan(
      2,
    );
  }

  const gifs = [];
  const session = await page.context().newCDPSession(page);
  for (const rate of [1, 4]) {
    await ui.shareButtonOf(page, 'GIF').click();
    await session.send('Emulation.setCPUThrottlingRate', { rate });
    await ui.shareButtonOf(page, t('export.makeGif')).click();
    gifs.push(await ui.saveAs(page, 'GIF'));
    await ui.shareButtonOf(page, 'MP4').click();
  }
  expect(gifs.map(probe)).toEqual(gifs.map(() => [960, 540, lengthS]));
  const [fast, slow] = gifs.map((path) => readFileSync(path)) as [Buffer, Buffer];
  expect(fast.length).toBeLessThan(5_000_000);
  expect(slow.equals(fast)).toBe(true);
});

test('each slide has the caption and the nodes’ state of its step in the page', async ({
  page,
}) => {
  await openLesson(page);
  await ui.shareLessonAs(page, 'slides');
  const slides = await ui.saveSlides(page, 'SVG');
  await page.keyboard.press('Escape');
  for (const [at, slide] of slides.entries()) {
    await expect(page.locator(`[data-step="${at}"]`)).toHaveAttribute('data-state', /waiting|end/);
    const text = await ui.textOfSvg(page, slide);
    const shown = page.locator('[data-testid="step-text"], [data-testid="node-card"]');
    await expect(async () => {
      const hidden = await shown.locator('.visually-hidden').allTextContents();
      const numbers = (await shown.allInnerTexts())
        .join('\n')
        // A slide's card is narrower, so a stopped node's state takes the place of its former role.
        .match(/^(?!Was master).*(?:\d\d|FAIL|[Kk]illed|[Mm]aster).*$/gm)
        ?.filter((line) => !hidden.some((one) => one.trim() === line.trim()));
      expect(
        numbers?.filter((line) => !text.includes(line.replaceAll(/[\s\u2066-\u2069]/g, ''))),
      ).toEqual([]);
    }).toPass({ timeout: 10_000 });
    if (at < slides.length - 1) await page.keyboard.press('PageDown');
  }
});

const LESSONS = EXERCISES.filter(({ challenge }) => challenge === undefined);

for (const { name, steps } of sampleOf(LESSONS, 12))
  test(`the lesson ${name} has its slides`, async ({ page }) => {
    await page.goto(`./#${name}`);
    await ui.shareLessonAs(page, 'slides');
    await page
      .locator('[data-slides], [role="dialog"] [role="alert"]')
      .waitFor({ state: 'attached' });
    const answers = steps.filter(({ reveals }) => reveals);
    await expect(page.locator('[data-slides] img')).toHaveCount(steps.length + answers.length);
  });
