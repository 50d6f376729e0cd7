/** The layout of the headline's bar: its buttons stay in place, and both sentences are visible. */
import { expect, type Locator, type Page } from '@playwright/test';
import { clockOf, headlineBarOf, headlineOf, openPage } from './controls.ts';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { t } from './strings.ts';

const SCREENS = [
  { name: 'a desktop', width: 1440, height: 900, isPresenting: false },
  { name: 'a laptop', width: 1280, height: 720, isPresenting: false },
  { name: 'a projector', width: 1280, height: 720, isPresenting: true },
  { name: 'a phone', width: 390, height: 844, isPresenting: false },
] as const;

/** Headlines of the greatest length that is allowed. */
const LONGEST = [
  [
    'Writes to slots 10923–16383 have been failing for 12.5 s because the election cannot reach a majority. ',
    'A/1 remains a master until a Sentinel demotes it, and 12345 acknowledged writes are at risk meanwhile.',
  ],
  [`${'写入持续失败'.repeat(5)}。`, `${'副本无法接替'.repeat(5)}。`],
] as const;

/** Returns how far the headline extends beyond its bar when it has this text, in pixels. */
function overflowOf(page: Page, sentences: readonly string[]): Promise<number> {
  return headlineOf(page).evaluate(async (text, [lead = '', support = '']) => {
    text.replaceChildren(
      Object.assign(document.createElement('b'), { textContent: lead }),
      Object.assign(document.createElement('span'), { textContent: support }),
    );
    // The bar fits the new text in a microtask.
    await Promise.resolve();
    return Math.max(0, text.scrollHeight - (text.closest('section')?.clientHeight ?? 0));
  }, sentences);
}

function buttonOf(page: Page, name: RegExp): Locator {
  return page.getByRole('button', { name });
}

for (const { name, width, height, isPresenting } of SCREENS)
  test(`on ${name}, a prediction moves no button, and the longest headline fits`, async ({
    page,
  }) => {
    const inputs = [{ atUs: 8_000_000, input: { type: 'node.kill', node: 0 } }] as const;
    await page.setViewportSize({ width, height });
    await openPage(page, linkTo({ scenario: 'plain', inputs }, 8.5));
    await expect.poll(() => clockOf(page)).toBe(8.5);
    if (isPresenting) await page.keyboard.press('z');
    await expect(page.locator('[data-room]')).toHaveCount(Number(isPresenting));
    const [restart, why] = [buttonOf(page, /^Restart A( R)?$/), buttonOf(page, /^Why\?$/)];
    await expect(restart).toHaveAccessibleDescription(
      t('diagnosis.notYetTested', { action: 'Restart A' }),
    );
    await page.evaluate(() => document.fonts.ready);
    const before = [await restart.boundingBox(), await headlineBarOf(page).boundingBox()];

    await page.keyboard.press('Space');
    const whyBefore = await why.boundingBox();
    await expect(restart).toHaveAccessibleDescription(/^Restart A: loses \d+ writes \(tested at /);
    await expect(
      buttonOf(page, /^Promote A\/[12]/).and(page.locator('[aria-describedby]')),
    ).toHaveAccessibleDescription(/restores service/);

    expect([await restart.boundingBox(), await headlineBarOf(page).boundingBox()]).toEqual(before);
    expect(await why.boundingBox()).toEqual(whyBefore);
    for (const sentences of LONGEST) expect(await overflowOf(page, sentences)).toBe(0);
  });
