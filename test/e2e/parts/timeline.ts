/** The timeline and the list of events. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { TrackName } from '../../../src/page/store/layout.ts';
import { like, t } from '../strings.ts';
import { buttonOf, byExactName, byRole, bySelector, byTestId, menuOf } from './controls.ts';
import { rowOf } from './sidePanel.ts';
import { command } from './topBar.ts';

export const timelineOf = byTestId('failover-timeline');
export const cursorOf = byRole('slider', t('failover.cursor'));
export const tracksButton = byRole('button', t('timeline.tracks'));
export const phasesOf = byTestId('phases');
export const detectionOf = bySelector('[data-bar="detect"]');
/** The name in the detection's bar. The middle of the bar may have the timeout's button. */
export const detectionNameOf = bySelector('[data-bar="detect"] > [data-hue]');
export const agreementOf = bySelector('[data-phase="agree"]');
export const agreementRowOf = byRole('row', /^Agreement/);
export const detailsTrackOf = byExactName('region', t('timeline.track_details'));
export const eventsOf = byRole('list', 'Events');
export const eventFilterOf = byRole('searchbox', 'Filter events');

export const expandTimelineButton = byRole('button', t('timeline.expand'));
export const delaySliderOf = byRole('slider', t('overview.delay'));
export const timeoutButton = byRole('button', like('failover.timeoutShort'));

/** Opens the timeout's slider through the search, which offers it before the first fault too. */
export async function openTimeoutSlider(page: Page): Promise<Locator> {
  await command(page, t('timeline.changeTimeout'));
  return page.getByRole('dialog', { name: t('timeline.changeTimeout') }).getByRole('slider');
}

/** Shows the timeline's header and its added tracks, unless they are shown already. */
export async function expandTimeline(page: Page): Promise<void> {
  const tracks = tracksButton(timelineOf(page));
  await expect(tracks.or(expandTimelineButton(page)).first()).toBeVisible();
  if (await expandTimelineButton(page).isVisible()) await expandTimelineButton(page).click();
  await expect(tracks).toBeVisible();
}

/** Adds a track to the timeline, or removes it. */
export async function toggleTrack(page: Page, track: TrackName): Promise<void> {
  await expandTimeline(page);
  await tracksButton(timelineOf(page)).click();
  await page.getByRole('menuitemcheckbox', { name: t(`timeline.track_${track}`) }).click();
  await expect(menuOf(page)).toBeHidden();
}

/** One of the buttons that choose the timeline's range. */
export function rangeButton(page: Page, mode: 'failover' | 'whole' | 'live'): Locator {
  return buttonOf(timelineOf(page), t(`failover.mode_${mode}`));
}

/** Opens the list of events beside the timeline. */
export async function listEvents(page: Page): Promise<void> {
  await toggleTrack(page, 'events');
}

/** Filters the event list and waits for an event with this text. */
export async function expectEvent(page: Page, filter: string, text: RegExp): Promise<void> {
  await eventFilterOf(page).fill(filter);
  await expect(eventsOf(page).getByRole('button', { name: text }).first()).toBeVisible();
}

/**
 * Checks that the event list shows PFAIL, FAIL, the election and the promotion of the only replica.
 */
export async function expectFailover(page: Page, master: string): Promise<void> {
  const winner = `${master}/1`;
  await listEvents(page);
  await expectEvent(page, `suspects ${master}`, like('timeline.nodePfail', { subject: master }));
  await expectEvent(page, `marks ${master}`, like('timeline.nodeFail', { subject: master }));
  await expectEvent(page, `${winner} asks`, like('timeline.failoverStarted', { node: winner }));
  await expectEvent(page, `${winner} wins`, like('timeline.failoverWon', { node: winner, master }));
  await expect(rowOf(page, winner)).toContainText('master');
}

/** Shows the whole run in the timeline. On a phone, only the Tracks menu offers that. */
export async function showWholeRun(page: Page): Promise<void> {
  const tracks = tracksButton(timelineOf(page));
  await expandTimeline(page);
  if (await rangeButton(page, 'whole').isVisible()) return rangeButton(page, 'whole').click();
  await tracks.click();
  await page.getByRole('menuitemcheckbox', { name: t('failover.mode_whole') }).click();
  await expect(menuOf(page)).toBeHidden();
}

export const plotButton = byRole('button', /^Plot/);
