/** Test, Many runs, Compare and *What would have helped*. */
import { readFileSync } from 'node:fs';
import { expect, type Locator, type Page } from '@playwright/test';
import { t } from '../strings.ts';
import { byExactName, byRole, byTestId, chooseItem, dialogOf, press } from './controls.ts';
import { downloadOf } from './files.ts';

export const testedDeploymentButton = byRole('button', / · .*master/);
export const pasteItem = byRole('menuitem', t('test.paste'));
export const manyRunsOf = byRole('dialog', /Many runs|多次运行/);
export const stopRunsButton = byExactName('button', t('runs.stop'));
export const plotOf = byTestId('plot');
export const basisOf = byTestId('basis');
export const verdictOf = byTestId('verdict');
export const compareHeadlineOf = byTestId('compare-headline');
export const compareOutcomeOf = byTestId('compare-outcome');
export const helpedButton = byRole('button', t('helped.tab'));
export const helpedListOf = byRole('region', t('helped.tab'));
export const testedChangesOf = byTestId('tested-change');

export function testPageOf(page: Page): Locator {
  return page.getByRole('dialog', { name: /^(Test|测试)$/ });
}

/** Opens the deployment that Test shows in the playground. */
export async function openTestedDeployment(page: Page): Promise<void> {
  await testedDeploymentButton(testPageOf(page)).click();
  await chooseItem(page, t('test.openRun'));
  await expect(testPageOf(page)).toBeHidden();
}

/** The number of finished runs in the Many runs view. */
export function runsDone(page: Page): Promise<number> {
  return dialogOf(page)
    .getByRole('progressbar')
    .evaluate((bar: HTMLProgressElement) => bar.value);
}

/** Returns the file that this item of the Export menu of Many runs saves. */
export async function exportRuns(page: Page, form: string): Promise<Buffer> {
  await press(manyRunsOf(page), t('runs.export'));
  return readFileSync(await (await downloadOf(page, () => chooseItem(page, form))).path());
}
