/** Tests the player, and that the headline and the player stay calm during a failover. */
import { expect, type Page } from '@playwright/test';
import { test } from './fixtures.ts';
import { linkTo } from './linkTo.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [] });

/** Runs in the page. Returns the words and the number of controls that a user can see. */
function readScreen(): { readonly words: readonly string[]; readonly controls: number } {
  const isSeen = (element: Element): boolean => {
    const { width, bottom } = element.getBoundingClientRect();
    const options = { visibilityProperty: true, opacityProperty: true };
    return (
      element.checkVisibility(options) &&
      Math.min(width, bottom) > 1 &&
      !element.closest('.visually-hidden')
    );
  };
  const words: string[] = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: parent, textContent } = walker.currentNode;
    // A label that does not fit its bar has a font size of 0.
    if (parent && isSeen(parent) && parseFloat(getComputedStyle(parent).fontSize) > 0)
      words.push(...(textContent?.match(/[A-Za-z]{2,}/g) ?? []));
  }
  const controls = [...document.querySelectorAll('button, a[href], input, select, textarea')];
  return { words, controls: controls.filter(isSeen).length };
}

function placesOf(page: Page): Promise<unknown> {
  const parts = [
    ui.playerOf,
    ui.playButton,
    ui.speedButton,
    ui.expandTimelineButton,
    ui.headlineBarOf,
  ];
  return Promise.all(parts.map((find) => find(page).boundingBox()));
}

test('an election adds at most five controls and 50 words, says CLUSTERDOWN once, and moves no control @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  await expect(ui.timelineOf(page)).toContainText(t('timeline.lagTiny'));
  await expect(ui.followWriteButton(page)).toBeVisible();
  await expect(ui.questionsLink(page)).toHaveAttribute('href', '#learn/questions');
  await expect(ui.delaySliderOf(page)).toBeVisible();
  await page.evaluate(() => document.fonts.ready);
  const first = await page.evaluate(readScreen);
  const places = await placesOf(page);

  await ui.openAfterKill(page, 'A', 8);
  await expect(ui.headlineOf(page).locator('b')).toHaveText(like('headline.wait_delay'));
  await expect(ui.phasesOf(page)).toContainText('Agreement');
  await expect(ui.timeoutButton(page)).toBeVisible();
  const election = await page.evaluate(readScreen);

  expect(election.words.filter((word) => word === 'CLUSTERDOWN')).toHaveLength(1);
  expect(election.words.length - first.words.length).toBeLessThanOrEqual(50);
  expect(election.controls - first.controls).toBeLessThanOrEqual(5);
  expect(await placesOf(page)).toEqual(places);
});

test('the detection phase opens the timeout’s slider and its plot @costly', async ({ page }) => {
  await ui.openAfterKill(page, 'A', 9);
  await expect(ui.timeoutButton(page)).toHaveText('timeout 2 s (default 15 s)');
  await ui.timeoutButton(page).click();
  const slider = page.getByRole('slider', { name: t('overview.nodeTimeout'), exact: true });
  await slider.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', '3 s');
  expect(await ui.clockOf(page)).toBe(9);

  await ui.plotButton(ui.dialogOf(page)).click();

  await expect(slider).toBeHidden();
  await expect(ui.plotOf(page)).toBeVisible();
});

test('a freshly opened link has Next moment, and the ranges are in the details', async ({
  page,
}) => {
  const inputs = [{ atUs: 4_000_000, input: { type: 'node.kill', node: 0 } }] as const;
  await ui.openAt(page, linkTo({ scenario: 'three', inputs }, 3), 3);
  await ui.press(ui.playerOf(page), t('topbar.nextMoment'));
  await expect.poll(() => ui.clockOf(page)).toBe(4);
  await expect(ui.rangeButton(page, 'whole')).toBeHidden();

  await ui.expandTimelineButton(page).click();

  await expect(ui.rangeButton(page, 'whole')).toBeVisible();
  await expect(ui.buttonOf(page, t('timeline.collapse'))).toBeFocused();
});

test('on a phone the player is one row, which scrubs and opens the timeline @costly', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await ui.openAfterKill(page, 'A', 9);
  await page.getByTestId('scrubber').click();
  await expect.poll(() => ui.clockOf(page)).toBeLessThan(8);
  expect((await ui.playerOf(page).boundingBox())?.height).toBeLessThan(66);

  await ui.expandTimelineButton(page).click();

  await expect(ui.phasesOf(page)).toContainText('Detection');
});
