/** Tests the way from the first screen to an answer, and back. */
import { expect } from '@playwright/test';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('the first screen leads to an answer, and Back restores the list and the run', async ({
  page,
}) => {
  const learn = ui.learnSheetOf(page);
  const field = learn.getByRole('searchbox', { name: t('questions.ask') });
  const cards = learn.getByRole('listitem').getByRole('link');
  await ui.openCluster(page);
  await ui.questionsLink(page).click();
  await expect(cards.first()).toHaveAttribute('href', 'guide/answers/consistency.html');
  await page.keyboard.press('Escape');
  await ui.kill(page, 'B');

  await ui.openLearn(page);
  await ui.press(learn, 'Cluster');
  await cards.last().click();
  await expect(page).toHaveURL(/answers\/cluster-priority\.html$/);
  await page.goBack();
  await expect(ui.buttonOf(learn, 'Cluster')).toHaveAttribute('aria-current', 'page');
  await expect(cards.last()).toBeInViewport();

  await ui.press(learn, 'Myths');
  await expect(ui.buttonOf(learn, t('topics.takeLesson'))).toBeVisible();
  // Only the text of the answer has this word.
  await field.fill('CROSSSLOT');
  await cards.filter({ hasText: 'multi-key commands' }).click();
  await expect(page).toHaveURL(/answers\/hash-tags\.html$/);
  await page.goBack();
  await expect(field).toHaveValue('CROSSSLOT');
  await ui.previousButton(learn).click();
  await expect(ui.rowOf(page, 'B')).toContainText('killed');
});
