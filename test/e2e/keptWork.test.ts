/** The user's work survives a second tab, full storage, a reload and a failed worker. */
import { expect, type Page } from '@playwright/test';
import { writeAssignmentLink } from '../../src/model/formats/homework/Assignment.ts';
import { test } from './fixtures.ts';
import { fillStorage } from './refuseStorage.ts';
import { like, t } from './strings.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], reducedMotion: 'reduce', viewport: { width: 1366, height: 650 } });

const ASSIGNMENT = `./#${writeAssignmentLink({ title: '', exercises: ['stop-the-cluster'] })}`;
const SOLVED = like('handIn.contents', { solved: 1, of: 1 });

async function enterName(page: Page): Promise<void> {
  await page.goto(ASSIGNMENT);
  await ui.studentNameField(page).fill('Ada');
  await ui.press(page, t('handIn.saveName'));
}

async function startChallenge(page: Page): Promise<void> {
  await ui.startHomeworkButton(page).click();
  await expect(ui.dialogOf(page)).toBeHidden();
}

async function killNode(page: Page, name: string): Promise<void> {
  await ui.clickNode(page, name);
  await ui.killSelected(page, name);
}

async function finishChallenge(page: Page): Promise<void> {
  await ui.testChallengeButton(page).click();
  await ui.toAssignmentButton(page).click();
}

test('two tabs share their homework, and keep both attempts', async ({ page, context }) => {
  const other = await context.newPage();
  await other.goto(ASSIGNMENT);
  await enterName(page);
  await startChallenge(other);
  await startChallenge(page);
  await killNode(page, 'A');
  await killNode(other, 'C');
  await killNode(page, 'B');

  await ui.press(other, t('app.openAttempt'));
  await expect(ui.nodeOf(other, 'B')).toContainText('killed');
  await ui.press(other, t('app.openAttempt'));
  await expect(ui.nodeOf(other, 'C')).toContainText('killed');

  await other.goBack();
  const result = other.getByRole('textbox', { name: t('handIn.text') });
  await expect(result).toHaveValue(/SLOTSCOPE/);
  const unsolved = await result.inputValue();
  await finishChallenge(page);
  await expect(ui.handInOf(other)).toContainText(SOLVED);
  await expect(result).not.toHaveValue(unsolved);
  await expect(result).toHaveValue(/SLOTSCOPE/);
});

test('two editors show the same text, and a conflict keeps both @costly', async ({
  page,
  context,
}) => {
  const other = await context.newPage();
  for (const tab of [other, page]) {
    await ui.openCluster(tab);
    await ui.openEditor(tab);
  }
  await ui.writeProgram(page, '// first');
  await expect(ui.editorOf(other)).toHaveText('// first');

  const free = await fillStorage(page);
  await ui.writeProgram(page, '// too long to be stored');
  await expect(page.getByText(t('app.workUnsaved'))).toBeVisible();
  await ui.writeProgram(other, '// other');
  await free();

  await expect(page.getByText(t('notices.programConflict'))).toBeVisible();
  await ui.editorOf(page).press('End');
  await page.keyboard.insertText('!');
  await expect(page.getByText(t('app.workUnsaved'))).toBeHidden();
  await expect(ui.editorOf(other)).toHaveText('// other');
  await ui.chooseProgram(other, t('program.otherVersion', { number: 1 }));
  await expect(ui.editorOf(other)).toHaveText('// too long to be stored!');
});

test('with full storage, homework is saved as a file that opens again @costly', async ({
  page,
}) => {
  await enterName(page);
  const free = await fillStorage(page);
  await startChallenge(page);
  for (const name of ['A', 'B']) await killNode(page, name);
  await finishChallenge(page);
  await expect(ui.handInOf(page)).toContainText(SOLVED);

  const file = await ui.downloadedText(page, () => ui.press(page, t('app.saveWork')));
  await page.reload();
  await expect(page.getByText(t('homework.notStarted'))).toBeVisible();
  await free();
  await ui.dropFile(page, file, 'slotscope-work.json');
  await expect(ui.handInOf(page)).toContainText(SOLVED);
});

test('a reload keeps a step of Follow one write that has only just appeared @costly', async ({
  page,
}) => {
  // A page that is being unloaded may get no time to save, and a slow one has no pause for a timer.
  await page.addInitScript(`for (const type of ['pagehide', 'visibilitychange'])
    addEventListener(type, (event) => event.stopImmediatePropagation(), true);`);
  await ui.openCluster(page);
  await ui.followWriteButton(page).click();
  await page.evaluate(`new MutationObserver(() => {
    if (document.body.textContent.includes('Kill B now')) location.reload();
  }).observe(document.body, { subtree: true, childList: true, attributes: true })`);
  await Promise.all([page.waitForEvent('load'), ui.press(page, 'Send SET name Ada')]);
  for (const name of ['Kill B now', 'Send GET name']) await ui.press(page, name);

  await expect(ui.headlineOf(page)).toContainText('Your write is lost, although B replied OK.');
});

/** Makes a worker fail whenever it is asked to open a branch that has this text, as an engine bug would. */
async function failWorkersAt(page: Page, text: string): Promise<void> {
  await page.evaluate(`{
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message, transfer) {
      const { branches, branch, inputs } = message?.payload ?? {};
      if (JSON.stringify(branches?.[branch] ?? inputs ?? '').includes('${text}'))
        setTimeout(() => this.dispatchEvent(new ErrorEvent('error')));
      else postMessage.call(this, message, transfer);
    };
  }`);
}

async function throwInWorkers(page: Page, complaints: string[]): Promise<void> {
  for (const worker of page.workers())
    await worker.evaluate(`void setTimeout(() => { throw new Error('failed'); })`);
  await expect(page.getByText(t('app.lostTitle'))).toBeVisible();
  complaints.length = 0;
}

test('a lab returns after its worker fails, unless the user starts a new run', async ({
  page,
  complaints,
}) => {
  const terminal = await ui.openLab(page);
  await ui.enter(terminal, 'echo kept > note; cat note');
  await ui.expectOutput(terminal, /kept/);

  await throwInWorkers(page, complaints);
  await ui.reopenButton(page).click();

  await ui.enter(terminal, 'cat note note | wc -l');
  await ui.expectOutput(terminal, /kept\s+2/);

  await throwInWorkers(page, complaints);
  await ui.press(page, t('app.newRun'));
  await expect(ui.nodeOf(page, 'C')).toBeAttached();
});

for (const address of ['lab', 'replication-lab'])
  test(`#${address} reopens without a line that keeps failing`, async ({ page, complaints }) => {
    await page.goto(`./#${address}`);
    const terminal = ui.terminalOf(page);
    for (const word of ['harmless', 'fatal']) {
      await ui.enter(terminal, `echo ${word}`);
      await ui.expectOutput(terminal, new RegExp(word));
    }
    await failWorkersAt(page, 'fatal');

    await throwInWorkers(page, complaints);
    await ui.reopenButton(page).click();
    await expect(page.getByText(t('app.reopensEarlier'))).toBeVisible();
    await ui.reopenButton(page).click();

    await ui.expectOutput(terminal, /^harmless\s*$/);
  });
