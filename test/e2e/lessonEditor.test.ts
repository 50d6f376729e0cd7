import { expect, test, type Locator, type Page } from '@playwright/test';
import * as ui from './ui.ts';
import { linkFault } from '../../src/page/store/faultActions.ts';
import { isolateWithClient } from '../../src/page/store/isolateWithClient.ts';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink } from './applicationLink.ts';

const editorOf = (page: Page): Locator => page.getByRole('region', { name: 'Lesson editor' });
const captionOf = (page: Page): Locator => page.getByRole('textbox', { name: /^Caption of step/ });

async function whenIdle(page: Page): Promise<void> {
  await expect(editorOf(page)).toHaveAttribute('aria-busy', 'false');
}

async function selectStep(page: Page, step: number): Promise<void> {
  await ui
    .editorStepsOf(page)
    .nth(step - 1)
    .click();
  await whenIdle(page);
}

async function makeLesson(page: Page): Promise<void> {
  await ui.openAfterKill(page, 'A', 12);
  await ui.search(page, 'bookmark');
  await page.getByRole('option', { name: 'Make a lesson' }).first().click();
  await whenIdle(page);
}

test('a step is edited in place, previewed, and shown again after a reload @costly', async ({
  page,
}) => {
  await makeLesson(page);
  await selectStep(page, 2);
  await expect(ui.nodeOf(page, 'A')).toContainText('killed');
  await expect(captionOf(page)).toHaveAttribute('placeholder', /A/);
  const count = await ui.editorStepsOf(page).count();
  await captionOf(page).pressSequentially('A knows no gossip');
  await expect(ui.editorStepsOf(page)).toHaveCount(count);
  await ui.nodeOf(page, 'B').click();
  await ui.press(page, 'Gossip');
  await expect(editorOf(page)).toContainText('Saved in this browser');

  await page.reload();
  await whenIdle(page);
  await expect(captionOf(page)).toHaveValue('A knows no gossip');
  await expect(ui.pictureOf(page)).toHaveAttribute('data-form', 'mesh');
  await expect(page.locator('[data-mesh-node][data-highlighted]')).toHaveCount(1);

  await ui.press(page, 'Preview');
  await expect(ui.stepTextOf(page)).toHaveText('A knows no gossip');
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-step="2"]')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(captionOf(page)).toHaveAccessibleName('Caption of step 3');
});

test('the author asks a question, continues the run and repeats it with a change @costly', async ({
  page,
}) => {
  await makeLesson(page);
  await selectStep(page, 2);
  await ui.press(page, 'Ask a question');
  await ui.press(page, /Answer: A\/1/);
  await expect(ui.editorStepsOf(page).nth(1)).toContainText('question, answered in step');
  await whenIdle(page);
  const count = await ui.editorStepsOf(page).count();

  await ui.press(page, 'Go to the end of the run');
  await expect.poll(() => ui.clockOf(page)).toBe(12);
  await ui.chooseFault(page, 'Kill a node', /^Kill B\b(?!\/)/);
  await expect(ui.nodeOf(page, 'B')).toContainText('killed');
  await page.keyboard.press('n');
  await expect(ui.editorStepsOf(page)).toHaveCount(count + 1);
  await expect(editorOf(page)).not.toContainText('Branch 2');

  await ui.press(page, 'Again with a change…');
  await page.getByRole('textbox', { name: 'New value (ms)' }).fill('15000');
  await ui.press(page, 'Run again');
  await expect(captionOf(page)).toHaveValue(/cluster-node-timeout 15000/);
  await expect(editorOf(page)).toContainText('Branch 2');
  await selectStep(page, count + 1);
  await expect(ui.nodeOf(page, 'A/1')).toContainText('master');

  await page.keyboard.press('Control+z');
  await expect(ui.editorStepsOf(page)).toHaveCount(count + 1);
  await expect(editorOf(page)).not.toContainText('Branch 2');
});

test('an own question survives Esc and a reload, and needs a marked answer', async ({ page }) => {
  await makeLesson(page);
  await selectStep(page, 2);
  for (const name of ['Ask a question', 'Write your own question']) await ui.press(page, name);
  const fields = ui.dialogOf(page).getByRole('textbox');
  await fields.first().pressSequentially('Which node?');
  await page.keyboard.press('Escape');
  await page.reload();
  await whenIdle(page);
  await ui.press(page, 'Ask a question');
  await expect(fields.first()).toHaveValue('Which node?');

  for (const at of [1, 2]) await fields.nth(at).fill(`Node ${at}`);
  await expect(ui.dialogOf(page).getByRole('radio', { checked: true })).toHaveCount(0);
  await expect(ui.buttonOf(page, 'Save the question')).toBeDisabled();
  await ui.dialogOf(page).getByRole('radio').last().check();
  await ui.press(page, 'Save the question');
  await expect(ui.editorStepsOf(page).nth(1)).toContainText('question, answered in step 3');
});

test('the editor shows the title and the steps that another tab has changed @costly', async ({
  page,
}) => {
  await makeLesson(page);
  const count = await ui.editorStepsOf(page).count();
  const other = await page.context().newPage();
  await other.goto(page.url());
  await whenIdle(other);
  const title = { name: 'Title of the lesson' };
  await other.getByRole('textbox', title).fill('Renamed');
  await expect(page.getByRole('textbox', title)).toHaveValue('Renamed');

  await selectStep(other, 2);
  await ui.press(other, 'Delete');
  await expect(ui.editorStepsOf(page)).toHaveCount(count - 1);
});

test('a partition with clients on both sides has its caption, and a repeat opens at it @costly', async ({
  page,
}) => {
  const { setup } = runOf([]);
  const cut = linkFault('isolate', [1], [0, 2, 3, 4, 5]);
  const inputs = (isolateWithClient([cut], setup.workload) ?? []).map((input, at) => ({
    atUs: 4_000_000,
    input,
    ...(at > 0 && { continuesAction: true as const }),
  }));
  await ui.openPage(page, applicationLink(setup, 12, inputs));
  await ui.command(page, 'Make a lesson');
  await whenIdle(page);
  await selectStep(page, 2);
  await expect(captionOf(page)).toHaveAttribute('placeholder', /separates .?B.? \(with client 1\)/);

  await ui.press(page, 'Again with a change…');
  await page.getByRole('textbox', { name: 'New value (ms)' }).fill('5000');
  await ui.press(page, 'Run again');
  await expect(captionOf(page)).toHaveValue(/cluster-node-timeout 5000/);
  await expect.poll(() => ui.clockOf(page)).toBe(4);
});

test('a write that is typed at a step gets its reply, and can become a step @costly', async ({
  page,
}) => {
  await ui.openCluster(page);
  await ui.command(page, 'Make a lesson');
  await whenIdle(page);
  await ui.consoleButton(page).click();
  await ui.expectReply(page, 'SET name Ada', 'OK');
  await ui.press(page, 'Add a step here');
  await expect(ui.editorStepsOf(page).nth(1)).toContainText('SET name Ada');
  await expect(editorOf(page)).not.toContainText('Branch 2');
});

test('Learn lists each draft, and deletes one with Undo @costly', async ({ page }) => {
  await makeLesson(page);
  await page.getByRole('textbox', { name: 'Title of the lesson' }).fill('First');
  await ui.press(page, 'Close');
  await ui.command(page, 'Make a lesson');
  await whenIdle(page);
  await ui.openPage(page, 'learn/lecturers');
  await expect(ui.buttonOf(page, 'Edit')).toHaveCount(2);
  const draft = page.getByRole('listitem', { name: 'First' });
  await draft.getByRole('button', { name: 'Delete' }).click();
  await expect(draft).toBeHidden();
  await ui.undoButton(ui.dialogOf(page)).click();
  await draft.getByRole('button', { name: 'Present' }).click();
  await expect(page.getByRole('heading', { name: 'First' })).toBeVisible();
});

test('a copy of a built-in lesson opens at the step that was shown @costly', async ({ page }) => {
  await ui.openPage(page, 'takeover/3');
  await expect(ui.stepTextOf(page)).toBeVisible();
  await ui.moreButton(page).click();
  await ui.chooseItem(page, 'Edit a copy');
  await whenIdle(page);
  await expect(captionOf(page)).not.toHaveValue('');
  await expect(ui.editorStepsOf(page).first()).not.toHaveAttribute('aria-current');
  await selectStep(page, 1);
  await ui.press(page, 'Delete');
  await expect(ui.alertOf(page)).toContainText('The later steps depend on this step');
});
