/** The headline, its actions and the diagnosis. */
import { expect, type Page } from '@playwright/test';
import { like, t } from '../strings.ts';
import { buttonOf, byExactName, byRole, byTestId, chooseItem } from './controls.ts';

export const headlineOf = byTestId('headline');
export const headlineBarOf = byTestId('headline-bar');
export const headlineActionsOf = byTestId('headline-actions');
export const questionsLink = byRole('link', t('headline.pickQuestion'));
export const followWriteButton = byRole('button', t('headline.followWrite'));
export const headlineMenuOf = byRole('button', t('diagnosis.otherActions'));
export const whyButton = byRole('button', 'Why?');
export const whyItem = byRole('menuitem', 'Why?');
export const promoteButton = byRole('button', /^Promote A/);
export const loseWriteButton = byRole('button', t('headline.loseWrite'));
export const lossAnswerOf = byTestId('loss-answer');
export const diagnosisOf = byExactName('region', 'Diagnosis');

/** Chooses one of the headline's actions, whether it has a button or is in the menu. */
export async function chooseHeadlineAction(page: Page, name: string): Promise<void> {
  const button = headlineActionsOf(page).getByRole('button', { name });
  const control = button.or(headlineMenuOf(page)).first();
  // The buttons do not change under the pointer.
  await control.hover();
  const isMenu = (await control.getAttribute('aria-haspopup')) !== null;
  await control.click();
  if (isMenu) await chooseItem(page, name);
}

/** Asks why writes were lost, steps through the replay of one of them, and opens the chart. */
export async function showLossChart(page: Page): Promise<void> {
  await replayLostWrite(page);
  await chooseHeadlineAction(page, t('minute.chart'));
}

/** Steps through the replay of a lost write, up to its last stop. */
export async function replayLostWrite(page: Page): Promise<void> {
  const actions = headlineActionsOf(page);
  const status = buttonOf(page, /writes? lost: why\?/).first();
  // A phone's player has no status, so the headline offers the replay.
  const isPhone = (page.viewportSize()?.width ?? Infinity) <= 900;
  await (isPhone ? chooseHeadlineAction(page, 'lost: why?') : status.click());
  const progress = headlineBarOf(page).getByText(like('minute.replay'));
  await expect(progress).toHaveText(like('minute.replay', { part: 1 }));
  const parts = Number(/\d+$/.exec(await progress.innerText())?.[0]);
  for (let part = 2; part <= parts; part++) {
    await expect(actions.getByRole('button')).toHaveCount(1);
    await actions.getByRole('button', { name: t('minute.next') }).press('Enter');
    await expect(progress).toHaveText(t('minute.replay', { part, parts }));
  }
}
