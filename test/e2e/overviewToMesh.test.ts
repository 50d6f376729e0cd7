/** Tests the ways from the Overview to the mesh, and the marks that the Overview keeps for itself. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce' });

const CUT_A_TO_B = {
  atUs: 4_000_000,
  input: { type: 'link.cut', from: [0], to: [1], ways: 'one', clients: false },
} as const;

test('the mark of a one-way cut stays under the pointer, and opens its link in the mesh', async ({
  page,
}) => {
  await ui.openPaused(page, 'three', 4.5, [CUT_A_TO_B]);
  const mark = page.getByRole('button', { name: 'B: cannot receive from A' });
  await expect(page.getByRole('button', { name: 'A: cannot send to B' })).toBeVisible();
  await expect(page.locator('[data-arrow="peer 0 1"]')).toHaveCount(1);
  await ui.waitForCards(page);
  const before = await mark.boundingBox();

  await mark.hover();
  await expect(ui.cardToolbarOf(ui.cardOf(page, 'B'))).toBeVisible();
  expect((await mark.boundingBox())?.x).toBe(before?.x);
  await mark.click();

  await expect(ui.meshPanelOf(page)).toContainText(t('mesh.way_cut_all', { from: 'A', to: 'B' }));
});

test('a message cannot be drawn over a card', async ({ page }) => {
  await ui.openPaused(page, 'three', 4);
  const canvas = ui.stageOf(page);
  await expect(canvas).toBeAttached();
  await ui.waitForCards(page);

  // Hit testing follows the clipping, and the layer of the moving messages is above the cards.
  const isShownAt = await canvas.evaluate((element) => {
    const layer = element.nextElementSibling as HTMLElement;
    layer.style.pointerEvents = 'auto';
    const { left, top, bottom } = document
      .querySelector('[data-card="1"]')!
      .getBoundingClientRect();
    return [top + 5, bottom + 3].map((y) =>
      document.elementsFromPoint(left + 20, y).includes(layer),
    );
  });

  expect(isShownAt).toEqual([false, true]);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 } });

  for (const [tab, scenario, suspicionS] of [
    ['gossip', 'three', 6],
    ['sentinels', 'masterGone', 10],
  ] as const)
    test(`a failover is replayed in the ${tab} tab, from before its first suspicion @costly`, async ({
      page,
    }) => {
      await (tab === 'gossip'
        ? ui.openAfterKill(page, 'A', 12)
        : ui.openPaused(page, scenario, 14));

      await ui.chooseHeadlineAction(page, t(`headline.replay_${tab}`));

      await expect(ui.meshOf(page)).toBeVisible();
      await expect.poll(() => ui.clockOf(page)).toBeCloseTo(suspicionS, 0);
      await ui.nextNewsButton(page).click();
      await expect(ui.meshPanelOf(page)).toContainText(
        /counts a report from \S+ that A is failing/,
      );
    });
});

test('the legend has samples of the mesh @costly', async ({ page }) => {
  await ui.openPaused(page, 'three', 4);

  await ui.openLegend(page);

  const row = page
    .getByTestId('mesh-legend')
    .getByRole('listitem')
    .filter({ hasText: t('legend.meshCut') });
  await expect(row.locator('[data-cross="cut"]')).toBeVisible();
});

test('a phase replays in the mesh, above its sequence diagram in a tall window @costly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1600, height: 1000 });
  await ui.openAfterKill(page, 'A', 12);

  await page.locator('[data-bar="vote"]').click();

  const diagram = page.getByTestId('phase-messages');
  await expect(ui.meshOf(page).locator('[data-message="vote"]').first()).toBeVisible();
  await expect(diagram).toContainText(t('messages.voteRequest'));
  await expect(diagram.getByTestId('diagram-cursor')).toBeAttached();
  expect(await ui.clockOf(page)).toBeLessThan(10);

  await diagram.getByRole('button', { name: t('messages.closePhase') }).click();
  await expect(diagram).toHaveCount(0);
});
