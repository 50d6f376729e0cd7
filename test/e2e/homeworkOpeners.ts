/** Opens the views of an assignment and of a student's result. */
import { expect, type Locator, type Page } from '@playwright/test';
import { SLOTS } from '../../src/content/lessons/cluster/slots.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

export async function openAssignment(page: Page): Promise<Locator> {
  await page.getByRole('checkbox', { name: SLOTS.title.en }).check();
  await ui.copyLinkButton(page).click();
  const readLink = (): Promise<string> => page.evaluate(() => navigator.clipboard.readText());
  await expect.poll(readLink).toContain('#hw1.');
  await page.goto(await readLink());
  await ui.studentNameField(page).fill('Ada');
  await page.keyboard.press('Enter');
  return ui.dialogOf(page);
}

export async function handInChallenge(page: Page): Promise<Locator> {
  await expect(ui.challengeOf(page)).toBeVisible();
  for (const name of ['A', 'B']) {
    await ui.clickNode(page, name);
    await ui.killSelected(page, name);
  }
  await ui.testChallengeButton(page).click();
  const handIn = await ui.dialogOfButton(t('handIn.copy'))(page);
  await ui.studentNameField(handIn).fill('Ada');
  await page.keyboard.press('Enter');
  return handIn;
}

export async function pasteResult(page: Page): Promise<Locator> {
  const result = ui.handInOf(page).getByRole('textbox');
  await expect(result).toHaveValue(/SLOTSCOPE/);
  await ui.paste(page, await result.inputValue());
  return ui.classTableOf(page);
}
