/** Causes replication lag with the Overview's sliders, and follows single writes. */
import { expect, type Locator, type Page } from '@playwright/test';
import { sampleOf } from '../support/sampleOf.ts';
import { axeOf } from './axeOf.ts';
import {
  cardOf,
  clickNode,
  clockOf,
  headlineBarOf,
  openCluster,
  openPage,
  openPaused,
  pause,
  play,
  share,
  type,
  waitForClock,
  command,
} from './controls.ts';
import { test } from './fixtures.ts';
import { inputsIn, linkTo } from './linkTo.ts';

test.use({ openDocks: [] });

function slider(page: Page, name: string): Locator {
  return page.getByRole('slider', { name });
}

function writesOf(page: Page, name: string): Locator {
  return cardOf(page, name).getByTestId('last-writes');
}

function lagOf(page: Page, name: string): Locator {
  return cardOf(page, name).getByTestId('replication-lag');
}

async function playFor(page: Page, seconds: number): Promise<void> {
  const untilS = (await clockOf(page)) + seconds;
  await play(page);
  await waitForClock(page, untilS);
  await pause(page);
}

for (const scenario of sampleOf(['three', 'watched', 'plain'], 1))
  test(`${scenario}: one slider and one click lose writes, and the card shows which`, async ({
    page,
  }) => {
    await openPaused(page, scenario, 12);
    await slider(page, 'Replication delay').fill('5');
    await playFor(page, 1);
    const lag = lagOf(page, 'A/1');
    await expect(lag).toContainText(/Lag [45]\d\d\sms \d+ (writes )?behind/);
    const [, announced] = /(\d+) (?:writes )?behind/.exec(await lag.innerText()) ?? [];

    await headlineBarOf(page).getByRole('button', { name: 'Kill A' }).click();
    await playFor(page, 0.5);

    // A write whose reply or replication was in flight at the kill changes the count by one.
    const [, lost] =
      /(\d+) acknowledged writes are lost/.exec(await cardOf(page, 'A').innerText()) ?? [];
    expect(Math.abs(Number(lost) - Number(announced))).toBeLessThanOrEqual(1);
    await expect(page.getByTestId('ledger')).toContainText(`${lost} writes lost`);
    const cell = writesOf(page, 'A')
      .getByTitle(/lost\)$/)
      .first();
    await expect(cell).toHaveCSS('text-decoration-line', 'line-through');
    expect((await axeOf(page).analyze()).violations).toEqual([]);
  });

test(
  'one drag is one input, and a link restores both sliders',
  { tag: '@slow' },
  async ({ page }) => {
    await openCluster(page);
    const box = await slider(page, 'Replication delay').boundingBox();
    const { x = 0, y = 0, width = 0, height = 0 } = box ?? {};
    await page.mouse.move(x + 8, y + height / 2);
    await page.mouse.down();
    await page.mouse.move(x + width, y + height / 2, { steps: 12 });
    await page.mouse.up();
    await slider(page, 'Node timeout').press('ArrowRight');
    const { link } = await share(page);

    await page.goto('about:blank');
    await openPage(page, link);

    await expect(slider(page, 'Replication delay')).toHaveAttribute('aria-valuetext', '5 s');
    await expect(slider(page, 'Node timeout')).toHaveAttribute('aria-valuetext', '3 s');
    expect(inputsIn(link).map(({ input }) => input.type)).toEqual([
      'replication.delay',
      'setting.set',
    ]);
  },
);

test('a cell shows its command, and on the selected card it rewinds to its acknowledgement', async ({
  page,
}) => {
  const input = { type: 'replication.delay', delayUs: 2_000_000 } as const;
  await openPage(page, linkTo({ scenario: 'three', inputs: [{ atUs: 4_000_000, input }] }, 4.5));
  await expect(slider(page, 'Replication delay')).toHaveAttribute('aria-valuetext', '2 s');
  const cells = writesOf(page, 'A').getByRole('option');
  const title = (await cells.first().getAttribute('title')) ?? '';
  expect(title).toMatch(/^SET key:\d+ .* \(write \d+\)$/);
  await cells.first().click();
  await expect(cardOf(page, 'A')).toHaveAttribute('data-selected');
  expect(await clockOf(page)).toBe(4.5);

  await cells.first().click();

  await expect(cells.last()).toHaveAttribute('title', title);
  await expect.poll(() => clockOf(page)).toBeLessThan(4);
  await expect(slider(page, 'Replication delay')).toHaveAttribute('aria-valuetext', '0 ms');
});

test(
  'the keyboard chooses a write and goes to its acknowledgement',
  { tag: '@slow' },
  async ({ page }) => {
    await openCluster(page);
    await clickNode(page, 'A');
    await page.keyboard.press('Tab');
    const cells = writesOf(page, 'A').getByRole('option');
    await expect(cells.last()).toHaveAttribute('aria-selected', 'true');
    const title = (await cells.nth(1).getAttribute('title')) ?? '';

    for (const key of ['Home', 'ArrowLeft', 'ArrowRight', 'Enter']) await page.keyboard.press(key);

    await expect(cells.last()).toHaveAttribute('title', title);
  },
);

test(
  'a typed write is followed to its shard, and reaches a slowed replica late',
  { tag: '@slow' },
  async ({ page }) => {
    await openCluster(page);
    await cardOf(page, 'B/1').hover();
    await page.getByRole('button', { name: 'Slow B/1' }).click();
    await page.getByRole('button', { name: 'redis-cli' }).click();
    await type(page, 'SET user:1 Ada');
    await command(page, 'Show last writes and opinions');
    await play(page);

    const cell = writesOf(page, 'B/1').locator('[data-typed]');
    await expect(cell).toHaveAttribute('title', /^SET user:1 Ada .*not on B\/1/);
    await expect(cell).toHaveAttribute('data-held', 'true');
    await cardOf(page, 'B/1').hover();
    await page.getByRole('button', { name: 'Stop slowing B/1' }).click();
    await expect(lagOf(page, 'B/1')).toContainText(/Lag (0|< 1)\sms/);
  },
);

test('a paused replica keeps its growing figure', async ({ page }) => {
  const inputs = [{ atUs: 5_000_000, input: { type: 'node.pause', node: 3 } }] as const;
  await openPage(page, linkTo({ scenario: 'three', inputs }, 10));

  await expect(lagOf(page, 'A/1')).toContainText(/Lag (4\.9\d|5)\ss 2\d\d (writes )?behind/);
  const plot = lagOf(page, 'A/1').locator('[data-part]');
  await plot.hover();
  await expect(plot).toHaveAttribute('title', /scale of 0 to 5\ss/);
});
