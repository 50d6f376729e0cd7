/** Causes replication lag with the Overview's sliders, and follows single writes. */
import { expect, type Locator, type Page } from '@playwright/test';
import { sampleOf } from '../support/sampleOf.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { inputsIn, linkTo } from './linkTo.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

function slider(page: Page, name: string): Locator {
  return page.getByRole('slider', { name });
}

function pileOf(page: Page, name: string, kind = 'lacking'): Locator {
  return page.locator(`[data-pile="${kind} ${name}"]`);
}

async function playFor(page: Page, seconds: number): Promise<void> {
  const untilS = (await ui.clockOf(page)) + seconds;
  await ui.play(page);
  await ui.waitForClock(page, untilS);
  await ui.pause(page);
}

for (const scenario of sampleOf(['three', 'watched', 'plain'], 1))
  test(`${scenario}: one slider and one click lose writes, which were the pile`, async ({
    page,
  }) => {
    await ui.openPaused(page, scenario, 12);
    await slider(page, 'Replication delay').fill('5');
    await playFor(page, 1);
    const pile = pileOf(page, 'A/1');
    await expect(pile.getByRole('img')).toHaveAccessibleName(
      /^\d+ writes not yet on A\/1 · Lag [45]\d\d\sms/,
    );
    const announced = await pile.getAttribute('data-count');

    await ui.killAButton(ui.headlineBarOf(page)).click();
    await playFor(page, 0.5);

    // A write whose reply or replication was in flight at the kill changes the count by one.
    const lost = await pileOf(page, 'A', 'lost').getAttribute('data-count');
    expect(Math.abs(Number(lost) - Number(announced))).toBeLessThanOrEqual(1);
    await expect(ui.ledgerOf(page)).toContainText(`${lost} writes lost`);
    expect((await axeOf(page).analyze()).violations).toEqual([]);
  });

test('one drag is one input, and a link restores both sliders @costly', async ({ page }) => {
  await ui.openCluster(page);
  const box = await slider(page, 'Replication delay').boundingBox();
  const { x = 0, y = 0, width = 0, height = 0 } = box ?? {};
  await page.mouse.move(x + 8, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(x + width, y + height / 2, { steps: 12 });
  await page.mouse.up();
  await (await ui.openTimeoutSlider(page)).press('ArrowRight');
  await page.keyboard.press('Escape');
  const { link } = await ui.share(page);

  await page.goto('about:blank');
  await ui.openPage(page, link);

  await expect(slider(page, 'Replication delay')).toHaveAttribute('aria-valuetext', '5 s');
  await expect(await ui.openTimeoutSlider(page)).toHaveAttribute('aria-valuetext', '3 s');
  expect(inputsIn(link).map(({ input }) => input.type)).toEqual([
    'replication.delay',
    'setting.set',
  ]);
});

test('a square rewinds to its write, with the pointer and with the keyboard @costly', async ({
  page,
}) => {
  const input = { type: 'replication.delay', delayUs: 2_000_000 } as const;
  await ui.openPage(page, linkTo({ scenario: 'three', inputs: [{ atUs: 4_000_000, input }] }, 4.5));
  const pile = pileOf(page, 'A/1');
  const { width = 0, height = 0 } = (await pile.getByRole('button').boundingBox()) ?? {};

  await pile.getByRole('button').click({ position: { x: width * 0.65, y: height - 3 } });

  await expect(pile).toHaveAttribute('data-count', '8');
  await expect(pile).toContainText(/SET key:\d+/);
  await expect(page.getByTestId('slot-note')).toContainText(/“key:\d+” .*slot \d+/);

  for (const key of ['Home', 'ArrowLeft', 'ArrowRight', 'Enter']) await page.keyboard.press(key);

  await expect(pile).toHaveAttribute('data-count', '2');
  expect(await ui.clockOf(page)).toBeLessThan(4.2);
});

test('a typed write is followed to its shard, and reaches a slowed replica late @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.cardOf(page, 'B/1').click({ button: 'right' });
  await ui.chooseItem(page, /^Slow this replica/);
  await ui.consoleButton(page).click();
  await ui.type(page, 'SET user:1 Ada');
  await ui.play(page);

  await expect(pileOf(page, 'B/1').getByRole('img')).toHaveAccessibleName(/SET user:1 Ada/);
  await expect(ui.storedKeysOf(ui.cardOf(page, 'B/1'))).toHaveText('user:1 Ada');
  await ui.cardOf(page, 'B/1').click({ button: 'right' });
  await ui.chooseItem(page, /^Stop slowing/);
  await expect(pileOf(page, 'B/1')).toContainText('in sync');
});

test('a paused replica keeps its growing figure @costly', async ({ page }) => {
  const inputs = [{ atUs: 5_000_000, input: { type: 'node.pause', node: 3 } }] as const;
  await ui.openPage(page, linkTo({ scenario: 'three', inputs }, 10));

  await expect(pileOf(page, 'A/1')).toContainText(/2\d\d writes behind · Lag (4\.9\d|5)\ss/);
  await expect(ui.cardOf(page, 'A/1').locator('[data-bar="hollow"]')).toHaveAttribute('d', /^M/);
});
