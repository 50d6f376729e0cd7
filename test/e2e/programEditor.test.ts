import { expect } from '@playwright/test';
import { applicationSetup, exampleSetup } from '../support/ApplicationRun.ts';
import { runOf } from '../support/pairs/pairBench.ts';
import { applicationLink, saleLink } from './applicationLink.ts';
import { axeOf } from './axeOf.ts';
import { test } from './fixtures.ts';
import { like, t } from './strings.ts';
import { textFaultsOf } from './textFaults.ts';
import * as ui from './ui.ts';

test.use({ openDocks: [], viewport: { width: 1366, height: 650 } });

test('the editor completes, warns, has a reference of one page, and keeps its rate', async ({
  page,
}) => {
  await ui.openPage(page, saleLink(3));
  await ui.openEditor(page);
  await ui.press(page, /requests\/s/);
  await ui.menuOf(page).getByText('200 requests/s').click();
  await page.reload();
  await expect(page.getByRole('button', { name: '200 requests/s' })).toBeVisible();

  for (const [typed, offered] of [
    ['redis.zincr', 'zincrbykey increment member'],
    ['redis.multi().incr(k).pexpirea', 'pexpireat'],
    ['history.', 'expect(condition'],
    ['setInt', 'setInterval'],
  ] as const) {
    await ui.editorOf(page).press('ControlOrMeta+a');
    await page.keyboard.type(typed);
    await expect(page.getByRole('option').first()).toContainText(offered);
  }
  for (const [body, problem] of [
    ['n++', 'Define a start function'],
    ['redis.expier(k)', 'Did you mean expire?'],
    ['if (redis.get(k));', 'Add await'],
    ['await sleep(1)', 'Write async'],
  ] as const) {
    await ui.writeProgram(page, `let n; function request(redis) { ${body} }`);
    await expect(page.getByTestId('program-problem')).toContainText(problem);
  }
  await ui.press(page, t('program.reference'));
  await expect(page.getByText(t('program.ref_database'))).toBeInViewport({ ratio: 1 });
  expect((await axeOf(page).analyze()).violations).toEqual([]);
});

test('Finish and check shows the step that lost a job, until the program changes @costly', async ({
  page,
}) => {
  const { inputs } = runOf(['5 lose reply to BRPOP'], 'mode sentinel');
  await ui.openPage(page, applicationLink(exampleSetup('queue-brpop', 'mode sentinel'), 7, inputs));
  await ui.openEditor(page);
  await expect(ui.instancesOf(page).filter({ hasText: 'BRPOP' })).not.toHaveCount(0);
  await ui.press(page, t('cards.crashInstance', { number: 1 }));
  await expect(ui.instancesOf(page).first()).toContainText(t('cards.instanceCrashed'));
  await ui.finishButton(page).click();
  await expect(ui.headlineOf(page)).toContainText('its reply never reached instance');
  const step = ui.violationOf(page).locator('[aria-current]');
  await expect(step).toContainText(t('application.mark_lostReply'));
  await expect(step).toBeInViewport();
  await expect(page.locator('[data-harm="reply lost"]')).toContainText('brpop');
  await expect(ui.timelineOf(page)).toContainText(t('requests.catchingUp'));
  expect(await textFaultsOf(page)).toEqual([]);
  await ui.chooseHeadlineAction(page, t('requests.replay'));
  await expect(ui.headlineOf(page)).not.toContainText(like('application.violation'));
  await expect(ui.headlineOf(page)).toContainText(like('application.violation'));
  await ui.writeProgram(page, 'function request() {}');
  await expect(ui.headlineOf(page)).toContainText(t('program.changed'));
});

test('the headline reports a withdrawn violation and a background error @costly', async ({
  page,
}) => {
  const source = `function request() { record('n', 1); }
    function check(history) { history.expect(history.records('n').length > 30, 'Too few'); }`;
  await ui.openPage(page, applicationLink(applicationSetup(source, 'mode sentinel'), 3));
  await expect(ui.headlineOf(page)).toContainText(like('application.violation'));
  await expect(ui.questionsLink(page)).toHaveCount(0);
  await ui.play(page);
  await expect(ui.headlineOf(page)).toContainText(
    t('application.withdrawn', { message: 'Too few' }),
  );
  await ui.openEditor(page);
  await ui.runProgram(page, source.replace('> 30', '>= 0'));
  await expect(ui.programStatusOf(page)).toContainText('No violation');
  await ui.runProgram(page, 'function start() {\nsetTimeout(() => missing(), 10);\n}');
  await expect(ui.headlineOf(page)).toContainText(`${t('application.unhandled')} Line 2`);
});
