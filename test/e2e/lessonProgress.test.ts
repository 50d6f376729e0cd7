/** A lesson that begins after a long idle period shows how far its simulation has come. */
import { expect } from '@playwright/test';
import { unwrapOrThrow } from '../../src/model/formats/InputError.ts';
import { encodeLessonLink } from '../../src/model/formats/lessons/lessonLink.ts';
import { packBranch } from '../../src/model/formats/lessons/recordedBranches.ts';
import { streamCodec } from '../../src/model/formats/runs/streamCodec.ts';
import { recordedLesson, RUN } from '../support/recordedLesson.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

const HOUR_US = 3_600_000_000;

test('a lesson’s link shows its progress through an idle hour, in a new and in a loaded page @costly', async ({
  page,
}) => {
  const inputs = RUN.inputs.map(({ input }) => ({ atUs: HOUR_US, input }));
  const branches = [packBranch({ ...RUN, inputs, atUs: HOUR_US + RUN.atUs })];
  const link = unwrapOrThrow(
    await encodeLessonLink({ ...recordedLesson(), branches }, streamCodec),
  );

  await page.goto(`./#${link}`);
  await expect(page.getByText(/^Simulated so far: (?!00:00)\S+ of 59:59\.5$/)).toBeVisible();

  await page.goto('about:blank');
  await ui.openCluster(page);
  await page.evaluate((hash) => void (location.hash = hash), link);
  const progress = ui.seekProgressOf(page).getByRole('progressbar');
  // The run on the screen stands at 4 s.
  await expect
    .poll(async () => Number(await progress.getAttribute('value')))
    .toBeGreaterThan(10_000_000);
});
