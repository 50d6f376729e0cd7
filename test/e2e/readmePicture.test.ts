import { expect } from '@playwright/test';
import { partsOf, partsOfPicture } from '../../tools/measure/pictureFacts.mjs';
import { openRunning } from './controls.ts';
import { test } from './fixtures.ts';

/** The tolerance in px for text that is wider or narrower in another font. */
const NEAR = 12;

test.use({ openDocks: [] });

test('the picture in the README matches the page; npm run screenshots updates it', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1440, height: 900 });
  await openRunning(page);
  const pictured = partsOfPicture();
  const shown = await partsOf(page);
  expect(shown.map(({ name }) => name)).toEqual(pictured.map(({ name }) => name));
  const moved = shown.filter(({ box }, at) =>
    box.some((value, side) => Math.abs(value - (pictured[at]?.box[side] ?? 0)) > NEAR),
  );
  expect(moved).toEqual([]);
});
