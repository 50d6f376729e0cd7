/** Designs a deployment by hand, with a pointer, the keyboard and taps. */
import { expect, type Locator, type Page } from '@playwright/test';
import { axeOf } from './axeOf.ts';
import { SCREENS, TYPE_MIN_PX } from './layout/layoutFaults.ts';
import { measurePage } from './layout/measurePage.ts';
import { like, t } from './strings.ts';
import { smallTextIn, textFaultsIn } from './textFaults.ts';
import { test } from './fixtures.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce', hasTouch: true });

function siteOf(page: Page, number: number): Locator {
  return page.getByRole('group', { name: t('cards.site', { number }) });
}

function tileIn(parent: Page | Locator, name: string): Locator {
  return ui.buttonOf(parent, new RegExp(`^${name},`));
}

/** Checks the phone, the desktop and the projector, and returns to the desktop. */
async function expectLegible(page: Page): Promise<void> {
  const before = page.viewportSize();
  for (const { name, size, kind } of SCREENS.filter((screen) => screen.name !== '1280x720')) {
    await page.setViewportSize(size);
    if (kind === 'presenting') await page.keyboard.press('z');
    const faults = async () => {
      const measured = await measurePage(page);
      return [...textFaultsIn(measured), ...smallTextIn(measured, TYPE_MIN_PX[kind])];
    };
    await expect.poll(faults, { message: name }).toEqual([]);
    if (kind === 'presenting') await page.keyboard.press('z');
  }
  if (before !== null) await page.setViewportSize(before);
}

test('nodes move between sites, and a failed test plays its worst run @costly', async ({
  page,
}) => {
  await page.goto('./#survive-a-site');
  const task = ui.challengeOf(page);
  await expect(siteOf(page, 1)).toContainText(t('cards.masters', { have: 3, all: 3 }));

  await tileIn(page, 'C').dragTo(siteOf(page, 3));
  await expect(tileIn(siteOf(page, 3), 'C')).toHaveAttribute('aria-pressed', 'false');
  await tileIn(page, 'B').focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('ArrowUp');
  await expect(tileIn(siteOf(page, 2), 'B')).toBeFocused();
  await expect(task).toContainText(t('challenge.changes', { used: 2, target: 3 }));
  await expectLegible(page);

  await page.getByRole('button', { name: t('challenge.test_design') }).click();
  await expect(task).toContainText(like('design.flaw_shard', { site: 2, master: 'B' }));
  await expect(page.getByTestId('test-run')).toContainText('If site 2 loses power');
  await expect(page.locator('[data-card][data-look="stopped"]')).toHaveCount(4);
  await page.getByRole('button', { name: t('design.back') }).click();
  await expect(task).toContainText(like('design.flaw_shard'));

  await page.reload();
  await tileIn(siteOf(page, 2), 'B/1').tap();
  expect((await axeOf(page).analyze()).violations).toEqual([]);
  await siteOf(page, 1).tap();
  await expect(tileIn(siteOf(page, 1), 'B/1')).toBeVisible();
  await expect(task).toContainText(t('challenge.changes', { used: 3, target: 3 }));
});

test('the picture follows the settings', async ({ page }) => {
  await page.goto('./#upgrade-safely');
  await expect(ui.cardsOf(page)).toHaveCount(5);

  await page
    .getByRole('radiogroup', { name: 'Number of replicas' })
    .getByRole('radio')
    .last()
    .check();

  await expect(ui.cardsOf(page)).toHaveCount(7);
  await expectLegible(page);
});
