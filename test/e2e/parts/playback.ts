/** Opens runs, and operates the clock and the playback controls. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { TimedInput } from '../../../src/model/protocol/WorldInput.ts';
import { like, t } from '../strings.ts';
import { buttonOf, byExactName, byRole, byTestId, chooseItem, menuItemOf } from './controls.ts';
import { firstNodeOf, meshOf } from './picture.ts';

export const clockLabelOf = byTestId('clock');
export const presenterMenuButton = byRole('button', t('topbar.presenterMenu'));
export const playerOf = byTestId('player');
export const seekProgressOf = byTestId('seek');
export const runNameOf = byTestId('run-name');
export const anyPlayButton = byRole('button', /^Play(?! page)/);
export const pauseButton = byExactName('button', 'Pause');
export const speedButton = byRole('button', /^Speed:/);

/** Playwright's default interval grows to a second, during which a playing run uses CPU time. */
const OFTEN = { intervals: [100] };

/** Opens the page on a link, or on the default cluster, and waits for its first node or for the mesh. */
export async function openPage(page: Page, link = ''): Promise<void> {
  await page.goto(link === '' ? './' : `./#${link}`);
  const picture = firstNodeOf(page).or(meshOf(page));
  // The link of a large cluster is simulated first, so only the test's own time limit applies.
  await expect(picture.first()).toBeAttached({ timeout: 0 });
}

/**
 * Opens the default cluster as a first visit does, playing. A test that injects a fault uses
 * `openCluster` instead, so that the fault always has the same virtual time.
 */
export async function openRunning(page: Page): Promise<void> {
  await openPage(page);
  await waitForClock(page, 2);
}

/**
 * Opens a built-in scenario, paused at a fixed time. A fault that is injected now, or a "run until",
 * has the same result on every machine, whereas `pause` stops wherever the real clock happens to be.
 */
export async function openPaused(
  page: Page,
  scenario: string,
  atS: number,
  inputs: readonly TimedInput[] = [],
): Promise<void> {
  // The smoke test needs no link, and importing the engine would take a quarter of its time.
  const { linkTo } = await import('../linkTo.ts');
  await openAt(page, linkTo({ scenario, inputs }, atS), atS);
}

/** Opens the default cluster, paused at the time at which a first visit begins. */
export function openCluster(page: Page): Promise<void> {
  return openPaused(page, 'three', 4);
}

/** Opens the default cluster, paused after a master was killed at 4 s. It is replaced by 9 s. */
export function openAfterKill(page: Page, master: 'A' | 'B' | 'C', atS: number): Promise<void> {
  const input = { type: 'node.kill', node: 'ABC'.indexOf(master) } as const;
  return openPaused(page, 'three', atS, [{ atUs: 4_000_000, input }]);
}

/** The virtual clock in seconds. */
export async function clockOf(page: Page): Promise<number> {
  return secondsIn(await clockLabelOf(page).textContent());
}

export function secondsIn(text: string | null): number {
  const [, minutes = '0', seconds = '0'] = /(\d+):(\d+\.\d+)/.exec(text ?? '') ?? [];
  return Number(minutes) * 60 + Number(seconds);
}

export async function waitForClock(page: Page, seconds: number): Promise<void> {
  await expect.poll(() => clockOf(page), OFTEN).toBeGreaterThan(seconds);
}

/** Goes from 1× to 10× with the shortcut, even if a text field has the focus. */
export function speedUp(page: Page): Promise<void> {
  return page.evaluate(() => {
    for (const key of '+++') dispatchEvent(new KeyboardEvent('keydown', { key }));
  });
}

/** The player's Play button. An embedded run has a second one until it starts. */
export function playButton(page: Page): Locator {
  return buttonOf(playerOf(page), /^Play$/);
}

export async function play(page: Page): Promise<void> {
  await playButton(page).click();
  await expect(playButton(page)).toBeHidden();
}

/** Plays a paused run at ten times the normal speed. */
export async function playFast(page: Page): Promise<void> {
  await speedUp(page);
  await play(page);
}

export async function pause(page: Page): Promise<void> {
  await pauseButton(page).first().click();
  await expect(playButton(page)).toBeVisible();
  // The clock is redrawn in a later animation frame, and shows milliseconds once paused.
  await expect(clockLabelOf(page)).toContainText(/\.\d{3}/);
}

const MOMENT_NAMES = {
  FAIL: like('momentLabel.fail'),
  promotion: like('momentLabel.promotion'),
};

/** Runs the simulation until the last listed moment of this kind, and pauses there. */
export async function runUntil(page: Page, name: keyof typeof MOMENT_NAMES): Promise<void> {
  await speedButton(page).first().click();
  const fromS = await clockOf(page);
  await chooseItem(page, t('topbar.runUntil'));
  await expect(menuItemOf(page, t('topbar.nextMoment'))).toBeVisible();
  await expect(page.getByText(t('topbar.lookingAhead'))).toBeHidden();
  await menuItemOf(page, MOMENT_NAMES[name]).last().click();
  // A paused run shows the Play button both before and after, so the clock must move first.
  await waitForClock(page, fromS);
  await expect(playButton(page)).toBeVisible();
}

/** Opens a link that is paused at this time. */
export async function openAt(page: Page, link: string, atS: number): Promise<void> {
  await openPage(page, link);
  await expect.poll(() => clockOf(page), OFTEN).toBe(atS);
}
