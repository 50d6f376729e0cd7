/** The lecturer's assignment form and class table survive a reload. */
import { expect } from '@playwright/test';
import { writeResult } from '../../src/model/formats/homework/resultText.ts';
import { ENGINE_VERSION } from '../../src/model/protocol/RunSetup.ts';
import { test } from './fixtures.ts';
import { t } from './strings.ts';
import * as ui from './ui.ts';

test('the assignment form survives a reload @costly', async ({ page }) => {
  await ui.openPage(page, 'learn/lecturers');
  await ui.press(page, t('homework.make'));
  const title = page.getByRole('textbox', { name: t('homework.titleField') });
  await title.fill('Week 3');
  await page.getByRole('checkbox').first().check();

  await page.reload();
  await ui.press(page, t('homework.make'));
  await expect(title).toHaveValue('Week 3');
  await expect(page.getByRole('checkbox').first()).toBeChecked();
});

test('the class table survives a reload, and only its tab stores it', async ({ page }) => {
  const student = { name: 'Ada', seedName: 'Ada', copiedAtS: 0, assignment: null, works: [] };
  await ui.openPage(page, 'class-table');
  const table = ui.classTableOf(page);
  await expect(table).toBeVisible();
  await ui.paste(page, await writeResult({ ...student, engineVersion: ENGINE_VERSION }));
  await expect(table).toContainText('Ada');

  await page.reload();
  await expect(table).toContainText('Ada');
  expect(await page.evaluate('JSON.stringify({ ...localStorage })')).not.toContain('Ada');
  await ui.press(page, t('homework.clear'));
  expect(await page.evaluate('JSON.stringify({ ...sessionStorage })')).not.toContain('Ada');
});
